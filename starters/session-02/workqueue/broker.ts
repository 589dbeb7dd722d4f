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
    // TODO(session 2): If the task is new, add its entry to #tasks. When can the response leave? What does a
    // copy of the request have to wait for?
    // Helpers: this.#tasks.add(entry) and await this.#tasks.sync(). Return an object with the Task in task,
    // and whether it's new in added.
    throw new Error('not implemented: enqueue');
  }

  /**
   * Gives the oldest ready task to a worker for `leaseMs`. No other worker gets it during that time.
   *
   * @returns the task and the lease that this call granted, once that's on disk; undefined if no task is ready
   */
  async lease(worker: string): Promise<Grant | undefined> {
    const now = nowMs();
    const entry = oldestReady(this.#tasks.unfinished(), now);
    if (entry === undefined) return undefined;
    // TODO(session 2): Take the task with grantLease, and then call #tasks.changed and #tasks.sync. Nothing
    // can interrupt your code before the first await, so how could two workers get the same task?
    // Helpers: grantLease(entry, worker, now, this.#settings.leaseMs), which returns a Lease,
    // this.#tasks.changed(entry), and await this.#tasks.sync(). Return a Grant, with the fields task,
    // leaseId, and expiresAt.
    throw new Error('not implemented: lease');
  }

  /**
   * The worker has finished the task. Repeating the call changes nothing and gets the same response.
   *
   * @throws HttpError 404 `not_found`, 409 `lease_lost` if this lease no longer holds the task
   */
  async complete(id: string, leaseId: string, result: unknown): Promise<Task> {
    const entry = this.#tasks.find(id);
    // TODO(session 2):
    // - A worker that got no response reports again, so if the entry's completedBy is already this lease's
    //   id, change nothing.
    // - Otherwise, check the lease with requireLease, mark the task as completed, and keep its result. End
    //   the lease (delete entry.lease), keep its id in completedBy, and call changed.
    // - In both cases, wait for sync.
    // Helpers: requireLease(entry, leaseId), this.#tasks.changed(entry), and await this.#tasks.sync(). Return
    // the Task.
    throw new Error('not implemented: settle');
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
    // TODO(session 2):
    // - Count the failure in the task's retries, keep its error, and use makePending to offer it again at
    //   nowMs() + pause.
    // - If it has failed more than maxRetries times, bury it instead.
    // - Then call changed and sync, as before.
    // Helpers: makePending(entry, <availableAt>), bury(entry), and this.#settings.maxRetries. Return the
    // Task.
    throw new Error('not implemented: settle');
  }

  /**
   * Takes back the tasks whose leases have run out. Each counts as a failed delivery, with an error that says
   * so, and is available again at once.
   *
   * @param now epoch ms
   */
  expireLeases(now: number): void {
    // TODO(session 2):
    // - For each of expiredEntries, count a failure and set the error to a string with the word "expired".
    // - Then make the task pending from now on, or bury it if it has failed more than maxRetries times.
    // - In both cases, call changed.
    // Helpers: expiredEntries(this.#tasks.unfinished(), now), and for each entry, makePending(entry,
    // <availableAt>), bury(entry), and this.#tasks.changed(entry).
    throw new Error('not implemented: expire-leases');
  }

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
