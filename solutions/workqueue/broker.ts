import { HttpError } from '../shared/http-error.ts';
import { sameJson } from '../shared/json-body.ts';
import { bury, expiredEntries, grantLease, makePending, nowMs, oldestReady, requireLease } from './lease.ts';
import { type BrokerSettings, backoffMs, type Grant, newTask, type Task } from './task.ts';
import type { TaskTable } from './task-table.ts';

/** Accepts tasks, hands them out under leases, and never responds before the change is on disk. */
export class Broker {
  readonly #settings: BrokerSettings;
  readonly #tasks: TaskTable;
  readonly #wallClock: () => number;

  /** @param wallClock is only for a task's `createdAt`. All other times come from `nowMs`. */
  constructor(settings: BrokerSettings, tasks: TaskTable, wallClock: () => number) {
    this.#settings = settings;
    this.#tasks = tasks;
    this.#wallClock = wallClock;
  }

  // ANCHOR: enqueue
  /**
   * Accepts a task. The same id with the same payload is the same task, and isn't added again.
   *
   * @returns the task, once it's on disk, and whether this call added it
   * @throws HttpError 409 `id_conflict` if the id exists with a different payload, and a message that says so
   */
  async enqueue(id: string, payload: unknown): Promise<{ task: Task; added: boolean }> {
    const known = this.#tasks.get(id);
    if (known !== undefined && !sameJson(known.task.payload, payload)) {
      throw new HttpError(409, 'id_conflict', `Task ${id} already exists with different data.`);
    }
    const entry = known ?? { task: newTask(id, payload, this.#wallClock(), nowMs()), leases: 0 };
    // @exercise 2 enqueue
    if (known === undefined) this.#tasks.add(entry);
    // Wait even if the task isn't new, because it might not be on disk yet.
    await this.#tasks.sync();
    return { task: entry.task, added: known === undefined };
  }
  // ANCHOR_END: enqueue

  // ANCHOR: lease
  /**
   * Gives the oldest ready task to a worker for `leaseMs`. No other worker gets it during that time.
   *
   * @returns the task and the lease that this call granted, once that's on disk; undefined if no task is ready
   */
  async lease(worker: string): Promise<Grant | undefined> {
    const now = nowMs();
    const entry = oldestReady(this.#tasks.unfinished(), now);
    if (entry === undefined) return undefined;
    // @exercise 2 lease
    // Take the task before awaiting anything. Otherwise, two workers could both find it ready.
    const lease = grantLease(entry, worker, now, this.#settings.leaseMs);
    this.#tasks.changed(entry);
    const grant = { task: { ...entry.task }, leaseId: lease.id, expiresAt: lease.expiresAt };
    await this.#tasks.sync();
    return grant;
  }
  // ANCHOR_END: lease

  // ANCHOR: settle
  /**
   * The worker has finished the task. Repeating the call changes nothing and gets the same response.
   *
   * @throws HttpError 404 `not_found`, 409 `lease_lost` if this lease no longer holds the task
   */
  async complete(id: string, leaseId: string, result: unknown): Promise<Task> {
    const entry = this.#tasks.find(id);
    // @exercise 2 settle
    if (entry.completedBy !== leaseId) {
      requireLease(entry, leaseId);
      delete entry.lease;
      delete entry.task.error;
      entry.completedBy = leaseId;
      entry.task.status = 'completed';
      if (result !== undefined) entry.task.result = result;
      this.#tasks.changed(entry);
    }
    await this.#tasks.sync();
    return entry.task;
  }

  /**
   * The worker couldn't do the task. It's tried again after a pause, or set aside after `maxRetries`.
   *
   * @throws HttpError 404 `not_found`, 409 `lease_lost` if this lease no longer holds the task
   */
  async fail(id: string, leaseId: string, error: string): Promise<Task> {
    const entry = this.#tasks.find(id);
    requireLease(entry, leaseId);
    const pause = backoffMs(entry.task.retries, this.#settings);
    // @exercise 2 settle
    entry.task.retries += 1;
    entry.task.error = error;
    if (entry.task.retries > this.#settings.maxRetries) bury(entry);
    else makePending(entry, nowMs() + pause);
    this.#tasks.changed(entry);
    await this.#tasks.sync();
    return entry.task;
  }
  // ANCHOR_END: settle

  // ANCHOR: expire
  /**
   * Takes back the tasks whose leases have run out. Each counts as a failed delivery, with an error that says
   * so, and is available again at once.
   *
   * @param now epoch ms
   */
  expireLeases(now: number): void {
    // @exercise 2 expire-leases
    for (const entry of expiredEntries(this.#tasks.unfinished(), now)) {
      entry.task.retries += 1;
      entry.task.error = `lease expired on delivery ${entry.task.retries}`;
      if (entry.task.retries > this.#settings.maxRetries) bury(entry);
      else makePending(entry, now);
      this.#tasks.changed(entry);
    }
  }
  // ANCHOR_END: expire

  /** Like `lease`, but waits up to `waitMs` for a task. Gives nothing to a client that has hung up. */
  async leaseWithin(worker: string, waitMs: number, gone: () => boolean): Promise<Grant | undefined> {
    const until = performance.now() + waitMs;
    // During the wait, the table's timer takes care of this.
    this.expireDue();
    while (!gone()) {
      const { changes } = this.#tasks;
      const grant = await this.lease(worker);
      const timeLeft = until - performance.now();
      if (grant !== undefined || timeLeft <= 0 || this.#tasks.closed) return grant;
      await this.#tasks.nextChange(timeLeft, changes);
    }
    return undefined;
  }

  /** Gives the holder of a lease another `leaseMs`. Throws HttpError 404 `not_found`, 409 `lease_lost`. */
  async extend(id: string, leaseId: string): Promise<Task> {
    const entry = this.#tasks.find(id);
    const lease = requireLease(entry, leaseId);
    lease.expiresAt = nowMs() + this.#settings.leaseMs;
    // A change during the wait wouldn't be on disk yet, so respond with a copy.
    const task = { ...entry.task };
    await this.#tasks.sync();
    return task;
  }

  /**
   * Takes a task out of the dead letters, and gives it all its retries back. Throws HttpError 404, 409
   * `not_failed`.
   */
  async revive(id: string): Promise<Task> {
    const entry = this.#tasks.find(id);
    if (entry.task.status !== 'failed') {
      throw new HttpError(409, 'not_failed', `Task ${id} is ${entry.task.status}, not failed.`);
    }
    entry.task.retries = 0;
    makePending(entry, nowMs());
    this.#tasks.changed(entry);
    const task = { ...entry.task };
    await this.#tasks.sync();
    return task;
  }

  /** Calls `expireLeases` if any lease has run out: on a timer, and before requests that depend on it. */
  expireDue(): void {
    const now = nowMs();
    if (expiredEntries(this.#tasks.unfinished(), now).length > 0) this.expireLeases(now);
  }
}
