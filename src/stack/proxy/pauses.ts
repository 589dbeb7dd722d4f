import { direction } from './faults.ts';

/** Messages on hold, either held by a trap or delayed by a rule. */
export class Pauses {
  readonly #held = new Map<number, Set<() => void>>();
  /** For each delayed message, a function that ends the delay, and the message's direction. */
  readonly #delayed = new Map<() => void, string>();

  /** Resolves when this trap is released. */
  hold(trap: number): Promise<void> {
    const held = this.#held.get(trap) ?? new Set();
    this.#held.set(trap, held);
    return new Promise((resolve) => held.add(resolve));
  }

  /** Resolves after `ms`, or when `sendOn` ends the delays in this direction. */
  delay(ms: number, from: string, to: string): Promise<void> {
    if (ms <= 0) return Promise.resolve();
    return new Promise((resolve) => {
      const go = () => {
        clearTimeout(timer);
        this.#delayed.delete(go);
        resolve();
      };
      const timer = setTimeout(go, ms);
      this.#delayed.set(go, direction(from, to));
    });
  }

  /** Ends the delays in one direction. */
  sendOn(from: string, to: string): void {
    for (const [go, where] of [...this.#delayed]) if (where === direction(from, to)) go();
  }

  release(trap: number): void {
    for (const go of this.#held.get(trap) ?? []) go();
    this.#held.delete(trap);
  }

  releaseAll(): void {
    for (const trap of [...this.#held.keys()]) this.release(trap);
    for (const go of [...this.#delayed.keys()]) go();
  }
}
