/**
 * The broker (session 2). You write its tasks, leases, retries, and recovery. The methods are in the order in
 * which the stages need them, and "What the Work Queue Promises" in the book has all the rules.
 *
 * What the plumbing does for you:
 * - broker-server.ts validates each request, calls one of these methods, and sends what it returns as JSON. To
 *   refuse a request, `throw new HttpError(status, code, message)`, from shared/http-error.ts.
 * - It opens the journal, cuts off a torn record, and closes the journal when the broker stops.
 * - task.ts has the types, `newTask`, and `backoffMs`. To compare payloads, use `sameJson` from
 *   shared/json-body.ts.
 *
 * What it doesn't do:
 * - It keeps no tasks, writes no records, and doesn't wait for the disk before it responds.
 * - It starts no timers. Yours can fire a millisecond before the clock shows the time that they were set for.
 * - It doesn't make requests take turns. At each `await`, another one can change the task that you're about to
 *   return.
 */
import type { Storage } from '../shared/storage.ts';
import type { BrokerSettings, Grant, Task, TaskStatus } from './task.ts';

export class Queue {
  /**
   * Runs each time the broker starts, before the first request.
   *
   * @param storage the journal. `storage.append(record)` takes any JSON value, which is on disk once a later
   *   `await storage.sync()` has returned. If nothing is left to write, `sync` returns at once
   * @param records the records that earlier runs wrote, oldest first
   * @param wallClock gives the time for a task's `createdAt`, in epoch ms. For leases and pauses, use
   *   `Date.now()`, because a monotonic time would mean nothing on disk. If that clock jumps, they end early or late
   */
  constructor(settings: BrokerSettings, storage: Storage, records: unknown[], wallClock: () => number) {}

  /**
   * `POST /task`: adds a task, unless the broker already has it.
   *
   * @param id the client's id for the task, or a generated one
   * @param payload any JSON value, even null
   * @returns the task, and whether this call added it (201) or found it (200)
   * @throws HttpError 409 `id_conflict` if the id exists with a different payload
   */
  async enqueue(id: string, payload: unknown): Promise<{ task: Task; added: boolean }> {
    throw new Error('not implemented: enqueue');
  }

  /**
   * `GET /task/:id`: returns a task.
   *
   * @throws HttpError 404 `not_found`
   */
  async get(id: string): Promise<Task> {
    throw new Error('not implemented: get');
  }

  /**
   * `GET /tasks`: returns the first `limit` tasks that have this status, in order of arrival.
   *
   * @param status undefined for tasks of any status
   */
  async listTasks(status: TaskStatus | undefined, limit: number): Promise<Task[]> {
    throw new Error('not implemented: listTasks');
  }

  /** `GET /stats`: returns the number of tasks for each of the four statuses, even if it's 0. */
  async stats(): Promise<Record<TaskStatus, number>> {
    throw new Error('not implemented: stats');
  }

  /**
   * `POST /lease`: gives a worker the task that has been available the longest, for `settings.leaseMs`. A lease
   * that runs out counts as a failed delivery, but no pause follows it. A restart ends all leases.
   *
   * @param waitMs how long to wait if no task is available, from 0 to 30,000
   * @param gone tells you whether the worker has hung up by now
   * @returns the task, the lease's id (`<task id>:<n>`), and its end in epoch ms; undefined (204) if there's no
   *   task in time, or the worker has hung up
   */
  async lease(worker: string, waitMs: number, gone: () => boolean): Promise<Grant | undefined> {
    throw new Error('not implemented: lease');
  }

  /**
   * `POST /task/:id/extend`: moves the end of the lease to `settings.leaseMs` from now.
   *
   * @throws HttpError 404 `not_found`, 409 `lease_lost` if this isn't the task's current lease
   */
  async extend(id: string, leaseId: string): Promise<Task> {
    throw new Error('not implemented: extend');
  }

  /**
   * `POST /task/:id/complete`: the work is done. Repeating the call changes nothing, and succeeds again.
   *
   * @param result any JSON value, or undefined if the worker sent none
   * @throws HttpError 404 `not_found`, 409 `lease_lost` if this lease neither holds the task nor completed it
   */
  async complete(id: string, leaseId: string, result: unknown): Promise<Task> {
    throw new Error('not implemented: complete');
  }

  /**
   * `POST /task/:id/fail`: this delivery has failed. The task is available again after a pause, or becomes a
   * dead letter once its `retries` is above `settings.maxRetries`.
   *
   * @throws HttpError 404 `not_found`, 409 `lease_lost` if this isn't the task's current lease
   */
  async fail(id: string, leaseId: string, error: string): Promise<Task> {
    throw new Error('not implemented: fail');
  }

  /**
   * `POST /task/:id/retry`: makes a dead letter pending again, with `retries` at 0.
   *
   * @throws HttpError 404 `not_found`, 409 `not_failed` if the task isn't a dead letter
   */
  async retry(id: string): Promise<Task> {
    throw new Error('not implemented: retry');
  }

  /**
   * Called on SIGTERM, before the server and the journal close. Each `lease` that's waiting should return
   * undefined now, and your timers should stop.
   */
  stop(): void {
    // Not written yet. If your design doesn't need it, delete this comment.
  }
}
