import type { Storage } from '../shared/storage.ts';
import { Broker } from './broker.ts';
import { Journal, type JournalRecord, replay } from './journal.ts';
import { nowMs } from './lease.ts';
import type { BrokerSettings, Grant, Task, TaskStatus } from './task.ts';
import { TaskTable } from './task-table.ts';

/**
 * The queue as clients see it. `Broker` makes the changes. This class keeps reads and refusals from showing a
 * change that isn't on disk yet, or a lease that has run out.
 */
export class Queue {
  readonly #tasks: TaskTable;
  readonly #broker: Broker;

  constructor(settings: BrokerSettings, storage: Storage, records: unknown[], wallClock: () => number) {
    const entries = replay(records as JournalRecord[], nowMs());
    this.#tasks = new TaskTable(new Journal(storage), entries, () => this.#broker.expireDue());
    this.#broker = new Broker(settings, this.#tasks, wallClock);
  }

  async enqueue(id: string, payload: unknown): Promise<{ task: Task; added: boolean }> {
    // A known task can change while `enqueue` waits, and that change wouldn't be on disk yet.
    const known = this.#tasks.get(id);
    const before = known && { ...known.task };
    const { task, added } = await this.#syncIfRefused(this.#broker.enqueue(id, payload));
    return { task: before ?? task, added };
  }

  get(id: string): Promise<Task> {
    return this.#read(() => ({ ...this.#tasks.find(id).task }));
  }

  listTasks(status: TaskStatus | undefined, limit: number): Promise<Task[]> {
    return this.#read(() => this.#tasks.list(status, limit));
  }

  stats(): Promise<Record<TaskStatus, number>> {
    return this.#read(() => this.#tasks.stats());
  }

  lease(worker: string, waitMs: number, gone: () => boolean): Promise<Grant | undefined> {
    return this.#broker.leaseWithin(worker, waitMs, gone);
  }

  extend(id: string, leaseId: string): Promise<Task> {
    this.#broker.expireDue();
    return this.#syncIfRefused(this.#broker.extend(id, leaseId));
  }

  complete(id: string, leaseId: string, result: unknown): Promise<Task> {
    this.#broker.expireDue();
    return this.#syncIfRefused(this.#broker.complete(id, leaseId, result));
  }

  fail(id: string, leaseId: string, error: string): Promise<Task> {
    this.#broker.expireDue();
    return this.#syncIfRefused(this.#broker.fail(id, leaseId, error));
  }

  retry(id: string): Promise<Task> {
    return this.#syncIfRefused(this.#broker.revive(id));
  }

  stop(): void {
    this.#tasks.letGo();
  }

  /** Reads wait for the disk, too, so that a crash can't undo what a client has seen. */
  async #read<Data>(takeCopy: () => Data): Promise<Data> {
    this.#broker.expireDue();
    const copy = takeCopy();
    await this.#tasks.sync();
    return copy;
  }

  /** A refusal, such as "that task exists," also tells a client something that a crash must not undo. */
  async #syncIfRefused<Data>(change: Promise<Data>): Promise<Data> {
    try {
      return await change;
    } catch (error) {
      await this.#tasks.sync();
      throw error;
    }
  }
}
