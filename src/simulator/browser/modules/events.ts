type Listener = (...args: any[]) => void;

/** As much of Node's `EventEmitter` as simulated programs need. */
export class EventEmitter {
  readonly #listeners = new Map<string | symbol, Listener[]>();

  on(event: string | symbol, listener: Listener): this {
    this.#listeners.set(event, [...this.#of(event), listener]);
    return this;
  }

  once(event: string | symbol, listener: Listener): this {
    const only = Object.assign(
      (...args: unknown[]) => {
        this.off(event, only);
        listener.apply(this, args);
      },
      { listener },
    );
    return this.on(event, only);
  }

  off(event: string | symbol, listener: Listener): this {
    const isIt = (other: Listener & { listener?: Listener }) =>
      other === listener || other.listener === listener;
    this.#listeners.set(
      event,
      this.#of(event).filter((other) => !isIt(other)),
    );
    return this;
  }

  /** @returns whether there was a listener @throws the error if nothing listens for 'error' */
  emit(event: string | symbol, ...args: unknown[]): boolean {
    const listeners = this.#of(event);
    if (event === 'error' && listeners.length === 0) throw args[0];
    for (const listener of listeners) listener.apply(this, args);
    return listeners.length > 0;
  }

  listenerCount(event: string | symbol): number {
    return this.#of(event).length;
  }

  removeAllListeners(event?: string | symbol): this {
    if (event === undefined) this.#listeners.clear();
    else this.#listeners.delete(event);
    return this;
  }

  addListener(event: string | symbol, listener: Listener): this {
    return this.on(event, listener);
  }

  removeListener(event: string | symbol, listener: Listener): this {
    return this.off(event, listener);
  }

  #of(event: string | symbol): Listener[] {
    return this.#listeners.get(event) ?? [];
  }
}
