import { type Message, type ParsedMessage, parseMessage, resultWords, type Summary } from './message.ts';
import type { System } from './system.ts';
import { type SystemView, systemNamed } from './systems.ts';

const NOTHING: Summary = { request: '', response: '' };

/** Reads the messages of a session. They can come from a learner's nodes, so no message makes it throw. */
export class MessageReader {
  /** The topics that timelines leave out. See `System.routineTopics`. */
  readonly routineTopics: readonly string[];
  readonly #system: System<SystemView>;

  /** @param system see `Lesson.system` */
  constructor(system: string, session: number) {
    this.#system = systemNamed(system);
    this.routineTopics = this.#system.routineTopics(session);
  }

  /**
   * Whether nodes send such messages all the time, and what the message and its response say, in a word or two for
   * a picture. Most routine messages get no words.
   * @param isCall whether a client sent it, in which case it's never routine
   */
  read(message: Message, { isCall = false } = {}): { routine: boolean; summary: Summary } {
    const parsed = parseMessage(message);
    const routine = !isCall && this.#isRoutine(parsed);
    const isQuiet = routine && !this.#system.deservesWords?.(parsed);
    return { routine, summary: isQuiet ? NOTHING : this.#summarize(parsed) };
  }

  #summarize(parsed: ParsedMessage): Summary {
    try {
      const summary = this.#system.summarize(parsed);
      // A system's own words, such as "stored", are only true if the request was handled.
      return (parsed.status ?? 0) >= 400 ? { ...summary, response: resultWords(parsed) } : summary;
    } catch {
      // A field has a type that the protocol doesn't allow.
      return NOTHING;
    }
  }

  /** A frame on one line; undefined if the system has no words for frames. */
  describeFrame(frame: unknown): string | undefined {
    return this.#system.describeFrame?.(frame);
  }

  #isRoutine(message: ParsedMessage): boolean {
    const { method, path, request } = message;
    const topic = typeof request.type === 'string' ? request.type : `${method} ${path}`;
    return this.routineTopics.includes(topic) || this.#system.isRoutine(message);
  }
}
