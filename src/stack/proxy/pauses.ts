import { direction } from './faults.ts';

type DelayEnd = 'elapsed' | 'ended-early' | 'dropped';

/** Messages on hold, either held by an interceptor or delayed by a rule. */
export class Pauses {
  readonly #held = new Map<number, Set<() => void>>();
  /** For each delayed message, a function that ends the delay, and the message's direction. */
  readonly #delayed = new Map<(how?: DelayEnd) => void, string>();

  /** Resolves when this interceptor is released. */
  hold(interceptor: number): Promise<void> {
    const held = this.#held.get(interceptor) ?? new Set();
    this.#held.set(interceptor, held);
    return new Promise((resolve) => held.add(resolve));
  }

  /** Resolves after `ms`, or when the delay is ended early. */
  delay(ms: number, from: string, to: string): Promise<DelayEnd> {
    if (ms <= 0) return Promise.resolve('elapsed');
    return new Promise((resolve) => {
      const go = (how: DelayEnd = 'ended-early') => {
        clearTimeout(timer);
        this.#delayed.delete(go);
        resolve(how);
      };
      const timer = setTimeout(() => go('elapsed'), ms);
      this.#delayed.set(go, direction(from, to));
    });
  }

  /** Ends the delays in one direction. */
  sendOn(from: string, to: string): void {
    for (const [go, where] of [...this.#delayed]) if (where === direction(from, to)) go();
  }

  dropDelayed(): void {
    for (const go of [...this.#delayed.keys()]) go('dropped');
  }

  release(interceptor: number): void {
    for (const go of this.#held.get(interceptor) ?? []) go();
    this.#held.delete(interceptor);
  }

  releaseAll(): void {
    for (const interceptor of [...this.#held.keys()]) this.release(interceptor);
    for (const go of [...this.#delayed.keys()]) go();
  }
}
