import type { Storage } from '../shared/storage.ts';
import { type Entry, makePending } from './lease.ts';
import type { Task } from './task.ts';

/** A line in the journal: a task as it was after a change. Only the last line for a task counts. */
export interface JournalRecord {
  task: Task;
  leases: number;
  completedBy?: string;
}

/** The broker's tasks on disk. */
export class Journal {
  readonly #storage: Storage;

  constructor(storage: Storage) {
    this.#storage = storage;
  }

  /** Records the entry as it is now. It's safe only after `sync`. */
  append(entry: Entry): void {
    const { task, leases, completedBy } = entry;
    const record: JournalRecord = { task, leases };
    if (completedBy !== undefined) record.completedBy = completedBy;
    this.#storage.append(record);
  }

  /** Resolves when everything recorded so far is on disk. */
  sync(): Promise<void> {
    return this.#storage.sync();
  }
}

/**
 * Rebuilds the tasks from the journal's records, in order of arrival. Leases from before the restart are void,
 * because no broker was running to watch the time. Their tasks are available again at once, and that doesn't
 * count as a failed delivery.
 *
 * @param now epoch ms
 */
export function replay(records: JournalRecord[], now: number): Map<string, Entry> {
  const entries = new Map<string, Entry>();
  for (const record of records) entries.set(record.task.id, { ...record });
  for (const entry of entries.values()) {
    if (entry.task.status === 'processing') makePending(entry, now);
  }
  return entries;
}
