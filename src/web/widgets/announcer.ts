import { createRef } from 'preact';

/** The minimum time between announcements, so that screen readers can keep up, ms. */
const PAUSE_MS = 1_500;
const MAX_AT_ONCE = 2;

/** Announces important events to screen readers, without interrupting them. */
export class Announcer {
  /** For an empty element with role="status". */
  readonly region = createRef<HTMLParagraphElement>();
  /** The latest sentence about each subject, oldest first. */
  readonly #waiting = new Map<string, string>();
  #timer: ReturnType<typeof setTimeout> | undefined;

  /**
   * @param text a sentence, with or without its period
   * @param subject what it's about. It replaces a waiting sentence about the same subject, which is no longer true.
   */
  say(text: string, subject = text): void {
    this.#waiting.delete(subject);
    this.#waiting.set(subject, text.endsWith('.') ? text : `${text}.`);
    this.#timer ??= setTimeout(() => this.#speak(), this.region.current?.textContent ? PAUSE_MS : 50);
  }

  /** Takes back what it has said, or was about to say. */
  clear(): void {
    this.#waiting.clear();
    this.#speak();
  }

  #speak(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.region.current!.textContent = [...this.#waiting.values()].slice(-MAX_AT_ONCE).join(' ');
    this.#waiting.clear();
  }
}
