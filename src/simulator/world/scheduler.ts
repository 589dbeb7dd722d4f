/** An event that's scheduled in virtual time. */
export interface Scheduled {
  /** Virtual ms. */
  at: number;
  order: number;
  /** Whose event this is. Undefined for the world's own, such as a message in transit. */
  owner: Owner | undefined;
  /** Undefined if the event was canceled, which frees everything that `run` refers to. */
  run: (() => void) | undefined;
  /** Whether its owner would exit without waiting for it, as after `timer.unref()`. */
  isBackground: boolean;
}

/** An owner of events: a simulated process. */
export interface Owner {
  readonly name: string;
  readonly isAlive: boolean;
  readonly isPaused: boolean;
  /** When it's done computing, virtual ms. Its next events have to wait until then. */
  busyUntil: number;
  /** How long each of its events keeps it busy, ms. */
  readonly eventMs: number;
  /** The events that came due while it was paused, in order. */
  readonly held: Scheduled[];
  /** Handles an error that its program didn't catch. */
  crash(error: unknown): void;
}

/**
 * The virtual clock, and all future events. Events at the same instant happen in the order they were
 * scheduled.
 *
 * Computing takes no time, unless an owner moves the clock itself. Then only that owner runs late. The events
 * of all others still happen when they're due.
 */
export class Scheduler {
  /** Virtual ms since the world began. */
  now = 0;
  /** The owner of the event that's running. */
  running: Owner | undefined;
  readonly #heap: Scheduled[] = [];
  #scheduled = 0;
  readonly #counter: Int32Array;

  /** @param counter its first element is the number of events so far, which other threads can read */
  constructor(counter: Int32Array) {
    this.#counter = counter;
    counter[0] = 0;
  }

  /** How many events have happened. */
  get count(): number {
    return this.#counter[0]!;
  }

  /** Schedules an event this many ms from now. Set its `run` to undefined to cancel it. */
  after(ms: number, owner: Owner | undefined, run: () => void): Scheduled {
    const at = this.now + Math.max(0, ms);
    const event = { at, order: this.#scheduled++, owner, run, isBackground: false };
    this.#push(event);
    return event;
  }

  /**
   * Moves the clock to the next event.
   * @param until virtual ms; later events stay scheduled
   * @returns the event, which the caller has to run, or undefined if none is due by then
   */
  next(until = Number.POSITIVE_INFINITY): { owner: Owner | undefined; run: () => void } | undefined {
    const event = this.#due(until);
    if (!event?.run) return undefined;
    this.#pop();
    const { owner, run } = event;
    this.now = event.at;
    this.running = owner;
    this.#counter[0]!++;
    return { owner, run };
  }

  /** Whether this owner has an event to wait for. */
  hasWorkFor(owner: Owner): boolean {
    return this.#heap.some((event) => event.owner === owner && event.run && !event.isBackground);
  }

  /** Moves the clock without running anything. Events that are due by then can still happen. */
  passTo(ms: number): void {
    this.#due(ms);
    this.now = Math.max(this.now, ms);
  }

  /**
   * Moves the clock ahead. All events that come due in the meantime happen at the end, in order, except for those
   * of the running owner, which stay as far away as they were.
   */
  skip(ms: number): void {
    this.now += ms;
    for (const event of this.#heap.splice(0).sort((one, other) => (isBefore(one, other) ? -1 : 1))) {
      this.#postpone(event, event.owner === this.running ? event.at + ms : Math.max(event.at, this.now));
    }
  }

  /** Lets an owner's events happen up to this many ms earlier, in the same order. */
  hurry(owner: Owner, ms: number): void {
    for (const event of this.#heap.splice(0).sort((one, other) => (isBefore(one, other) ? -1 : 1))) {
      this.#postpone(event, event.owner === owner ? Math.max(this.now, event.at - ms) : event.at);
    }
  }

  /** Releases the events that were held while their owner was paused. */
  release(owner: Owner): void {
    for (const event of owner.held.splice(0)) this.#postpone(event, this.now);
  }

  /**
   * Finds the next event that can happen. Drops those of dead owners, and sets those of paused and busy owners
   * aside.
   */
  #due(until: number): Scheduled | undefined {
    if (this.running) this.running.busyUntil = this.now + this.running.eventMs;
    this.running = undefined;
    for (;;) {
      const event = this.#heap[0];
      if (event === undefined || event.at > until) return undefined;
      const { owner, run } = event;
      const isDropped = !run || owner?.isAlive === false;
      const isLate = owner !== undefined && owner.busyUntil > event.at;
      if (!isDropped && !owner?.isPaused && !isLate) return event;
      this.#pop();
      if (isDropped) continue;
      if (owner?.isPaused) owner.held.push(event);
      else this.#postpone(event, owner!.busyUntil);
    }
  }

  #postpone(event: Scheduled, at: number): void {
    event.at = at;
    event.order = this.#scheduled++;
    this.#push(event);
  }

  #push(event: Scheduled): void {
    const heap = this.#heap;
    let place = heap.push(event) - 1;
    while (place > 0) {
      const parent = (place - 1) >> 1;
      if (!isBefore(event, heap[parent]!)) break;
      heap[place] = heap[parent]!;
      place = parent;
    }
    heap[place] = event;
  }

  #pop(): void {
    const heap = this.#heap;
    const last = heap.pop();
    if (last === undefined || heap.length === 0) return;
    let place = 0;
    for (;;) {
      let child = 2 * place + 1;
      if (child + 1 < heap.length && isBefore(heap[child + 1]!, heap[child]!)) child += 1;
      if (child >= heap.length || !isBefore(heap[child]!, last)) break;
      heap[place] = heap[child]!;
      place = child;
    }
    heap[place] = last;
  }
}

function isBefore(one: Scheduled, other: Scheduled): boolean {
  return one.at < other.at || (one.at === other.at && one.order < other.order);
}
