/**
 * The broker's tasks, leases, retries, and recovery.
 *
 * Every change is made synchronously, and journaled as the task's whole new state. A response is a snapshot
 * that's held back until the journal is on disk, so nobody sees a state that a crash could undo.
 */
import { HttpError } from '../shared/http-error.ts';
import { sameJson } from '../shared/json-body.ts';
import type { Storage } from '../shared/storage.ts';
import { type BrokerSettings, backoffMs, type Grant, newTask, type Task, type TaskStatus } from './task.ts';

/** All that's known about a task, and also the journal's record. It's replaced, never changed. */
interface Entry {
  readonly task: Readonly<Task>;
  /** How many leases have been granted, which is also the number of the latest. */
  readonly leases: number;
  /** When the lease ends. Only while the task is processing. */
  readonly expiresAt?: number;
}

/** A worker whose `POST /lease` is waiting for a task. */
interface Waiter {
  worker: string;
  gone: () => boolean;
  answer: (grant: Grant | undefined) => void;
}

export class Queue {
  readonly #settings: BrokerSettings;
  readonly #storage: Storage;
  readonly #wallClock: () => number;
  /** By task id, in order of arrival. */
  readonly #entries = new Map<string, Entry>();
  /** By task id: the timer for the end of its lease or its pause. */
  readonly #timers = new Map<string, NodeJS.Timeout>();
  readonly #waiters = new Set<Waiter>();
  #stopped = false;

  constructor(settings: BrokerSettings, storage: Storage, records: unknown[], wallClock: () => number) {
    this.#settings = settings;
    this.#storage = storage;
    this.#wallClock = wallClock;
    for (const entry of records as Entry[]) this.#entries.set(entry.task.id, entry);
    for (const entry of this.#entries.values()) this.#recover(entry);
  }

  /** Adds a task, unless the broker already has it. */
  enqueue(id: string, payload: unknown): Promise<{ task: Task; added: boolean }> {
    return this.#durably(() => {
      const known = this.#entries.get(id)?.task;
      if (known === undefined) {
        const task = this.#save({ task: newTask(id, payload, this.#wallClock(), Date.now()), leases: 0 });
        this.#dispatch();
        return { task, added: true };
      }
      if (!sameJson(known.payload, payload)) {
        throw new HttpError(409, 'id_conflict', `Task ${id} exists with a different payload.`);
      }
      return { task: known, added: false };
    });
  }

  get(id: string): Promise<Task> {
    return this.#durably(() => this.#find(id).task);
  }

  /** The first `limit` tasks that have this status (or any), in order of arrival. */
  listTasks(status: TaskStatus | undefined, limit: number): Promise<Task[]> {
    return this.#durably(() =>
      [...this.#entries.values()]
        .map(({ task }) => task)
        .filter((task) => status === undefined || task.status === status)
        .slice(0, limit),
    );
  }

  stats(): Promise<Record<TaskStatus, number>> {
    return this.#durably(() => {
      const counts = { pending: 0, processing: 0, completed: 0, failed: 0 };
      for (const { task } of this.#entries.values()) counts[task.status] += 1;
      return counts;
    });
  }

  /** Gives a worker the task that has been available the longest, waiting up to `waitMs` for one. */
  async lease(worker: string, waitMs: number, gone: () => boolean): Promise<Grant | undefined> {
    if (this.#stopped) return undefined;
    const grant = await new Promise<Grant | undefined>((resolve) => {
      const timer = setTimeout(() => waiter.answer(undefined), waitMs);
      const waiter: Waiter = {
        worker,
        gone,
        answer: (outcome) => {
          clearTimeout(timer);
          this.#waiters.delete(waiter);
          resolve(outcome);
        },
      };
      this.#waiters.add(waiter);
      this.#dispatch();
    });
    await this.#storage.sync();
    return grant;
  }

  /** Moves the end of the lease to `leaseMs` from now. */
  extend(id: string, leaseId: string): Promise<Task> {
    return this.#durably(() =>
      this.#save({ ...this.#held(id, leaseId), expiresAt: Date.now() + this.#settings.leaseMs }),
    );
  }

  /** Records the result. Repeating the call changes nothing, and succeeds again. */
  complete(id: string, leaseId: string, result: unknown): Promise<Task> {
    return this.#durably(() => {
      const entry = this.#find(id);
      if (entry.task.status === 'completed' && latestLeaseId(entry) === leaseId) return entry.task;
      const { task, leases } = this.#held(id, leaseId);
      return this.#save({ task: { ...task, status: 'completed', result }, leases });
    });
  }

  fail(id: string, leaseId: string, error: string): Promise<Task> {
    return this.#durably(() => {
      const entry = this.#held(id, leaseId);
      return this.#failDelivery(entry, error, Date.now() + backoffMs(entry.task.retries, this.#settings));
    });
  }

  /** Makes a dead letter pending again. */
  retry(id: string): Promise<Task> {
    return this.#durably(() => {
      const { task, leases } = this.#find(id);
      if (task.status !== 'failed') throw new HttpError(409, 'not_failed', `Task ${id} is ${task.status}.`);
      return this.#save({
        task: { ...task, status: 'pending', retries: 0, availableAt: Date.now() },
        leases,
      });
    });
  }

  /** Stops the timers, and sends the waiting workers away. */
  stop(): void {
    this.#stopped = true;
    for (const timer of this.#timers.values()) clearTimeout(timer);
    for (const waiter of this.#waiters) waiter.answer(undefined);
  }

  /** Resumes a task after a restart. An earlier run's lease is void, but isn't a failed delivery. */
  #recover(entry: Entry): void {
    const { task, leases } = entry;
    if (task.status === 'processing') {
      this.#save({ task: { ...task, status: 'pending', availableAt: Date.now() }, leases });
    } else {
      this.#schedule(entry);
    }
  }

  /** Runs `action` now, and holds back its result or refusal until the state behind it is on disk. */
  async #durably<T>(action: () => T): Promise<T> {
    try {
      return action();
    } finally {
      await this.#storage.sync();
    }
  }

  #find(id: string): Entry {
    const entry = this.#entries.get(id);
    if (entry === undefined) throw new HttpError(404, 'not_found', `There's no task ${id}.`);
    return entry;
  }

  /** Finds a task, provided that this lease holds it. */
  #held(id: string, leaseId: string): Entry {
    const entry = this.#find(id);
    if (entry.task.status !== 'processing' || latestLeaseId(entry) !== leaseId) {
      throw new HttpError(409, 'lease_lost', `Lease ${leaseId} doesn't hold task ${id}.`);
    }
    return entry;
  }

  #save(entry: Entry): Task {
    this.#entries.set(entry.task.id, entry);
    this.#storage.append(entry);
    this.#schedule(entry);
    return entry.task;
  }

  /** Replaces the task's timer with one for the end of its lease or its pause, if it has either. */
  #schedule(entry: Entry): void {
    const { id, status, availableAt } = entry.task;
    clearTimeout(this.#timers.get(id));
    this.#timers.delete(id);
    const dueAt = entry.expiresAt ?? availableAt;
    if (dueAt === undefined || this.#stopped) return;
    const onDue = () => {
      if (Date.now() < dueAt) {
        this.#schedule(entry); // The timer fired early.
      } else if (status === 'processing') {
        this.#failDelivery(entry, 'the lease ran out', dueAt);
        void this.#storage.sync();
      } else {
        this.#dispatch();
      }
    };
    this.#timers.set(id, setTimeout(onDue, Math.max(0, dueAt - Date.now())));
  }

  /** Makes the task available again at `availableAt`, or a dead letter if it's out of retries. */
  #failDelivery({ task, leases }: Entry, error: string, availableAt: number): Task {
    const retries = task.retries + 1;
    if (retries > this.#settings.maxRetries) {
      return this.#save({ task: { ...task, status: 'failed', retries, error }, leases });
    }
    return this.#save({ task: { ...task, status: 'pending', retries, error, availableAt }, leases });
  }

  /** Hands the available tasks to the waiting workers, first come, first served. */
  #dispatch(): void {
    for (const waiter of this.#waiters) {
      const entry = this.#longestAvailable();
      if (entry === undefined) return;
      waiter.answer(waiter.gone() ? undefined : this.#grant(entry, waiter.worker));
    }
  }

  #longestAvailable(): Entry | undefined {
    let first: Entry | undefined;
    let earliest = Infinity;
    for (const entry of this.#entries.values()) {
      const { availableAt } = entry.task;
      if (availableAt !== undefined && availableAt < earliest) {
        first = entry;
        earliest = availableAt;
      }
    }
    return earliest <= Date.now() ? first : undefined;
  }

  #grant({ task, leases }: Entry, worker: string): Grant {
    const expiresAt = Date.now() + this.#settings.leaseMs;
    const leased: Entry = {
      task: { ...task, status: 'processing', worker, availableAt: undefined },
      leases: leases + 1,
      expiresAt,
    };
    return { task: this.#save(leased), leaseId: latestLeaseId(leased), expiresAt };
  }
}

function latestLeaseId({ task, leases }: Entry): string {
  return `${task.id}:${leases}`;
}
