/** The minimum time between announcements, so that screen readers can keep up, ms. */
const PAUSE_MS = 1_500;
const MAX_AT_ONCE = 3;

/** Announces important events to screen readers, without interrupting them. */
export class Announcer {
  readonly #region: Element;
  #waiting: string[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** @param region an element with role="status" */
  constructor(region: Element) {
    this.#region = region;
  }

  /** @param text a sentence, with or without its period */
  say(text: string): void {
    const sentence = text.endsWith('.') ? text : `${text}.`;
    if (this.#waiting.at(-1) === sentence) return;
    this.#waiting.push(sentence);
    this.#timer ??= setTimeout(() => this.#speak(), this.#region.textContent === '' ? 50 : PAUSE_MS);
  }

  #speak(): void {
    this.#timer = undefined;
    const sentences = this.#waiting.slice(-MAX_AT_ONCE);
    const more = this.#waiting.length - sentences.length;
    this.#waiting = [];
    this.#region.textContent = `${more > 0 ? `${more} more ${more === 1 ? 'event' : 'events'}. ` : ''}${sentences.join(' ')}`;
  }
}
