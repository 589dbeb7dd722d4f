/** A condition variable, like Go's sync.Cond, but with a timeout. */
export class Condition {
  readonly #waiters = new Set<() => void>();

  broadcast(): void {
    for (const check of this.#waiters) check();
  }

  /** Waits until `ready` holds or the time is up. Either way, the caller has to look at the state again. */
  wait(ready: () => boolean, timeoutMs: number): Promise<void> {
    return new Promise((resolve) => {
      const wake = () => {
        clearTimeout(timer);
        this.#waiters.delete(check);
        resolve();
      };
      const check = () => ready() && wake();
      const timer = setTimeout(wake, Math.max(1, Math.ceil(timeoutMs)));
      this.#waiters.add(check);
      check();
    });
  }
}
