import { Storage } from '../../shared/storage.ts';
import type { Entry } from './entry.ts';
import type { Conflict } from './merge.ts';
import type { RingState } from './ring.ts';

const FILE = 'store.log';

/** A change of the ring that has begun. */
export interface PendingChange {
  /** Tells it from other attempts at the same ring. */
  id: string;
  /** The node that started it. Only that node decides whether it happens. */
  startedBy: string;
  ring: RingState;
}

/** A record in the journal: a single change. */
export type JournalRecord =
  | { entry: Entry }
  | { dropped: string }
  | { conflict: Conflict }
  | { pending: PendingChange | null }
  | { ring: RingState };

/** The state that a node restores from its journal. */
export interface Remembered {
  entries: Map<string, Entry>;
  conflicts: Conflict[];
  /** undefined if the ring was never changed. */
  ring: RingState | undefined;
  pending: PendingChange | null;
}

/** A node's state on disk. */
export class Journal {
  readonly #storage: Storage;

  private constructor(storage: Storage) {
    this.#storage = storage;
  }

  /** Opens the journal and replays it. */
  static async open(dataDir: string): Promise<{ journal: Journal; remembered: Remembered }> {
    const { storage, records } = await Storage.open(dataDir, FILE);
    return { journal: new Journal(storage), remembered: replay(records as JournalRecord[]) };
  }

  /** Records a change. It's safe only after `sync`. */
  append(record: JournalRecord): void {
    this.#storage.append(record);
  }

  /** Resolves when everything recorded so far is on disk. */
  sync(): Promise<void> {
    return this.#storage.sync();
  }

  close(): Promise<void> {
    return this.#storage.close();
  }
}

/** Rebuilds a node's state from its journal. Only the last line for a key counts. */
export function replay(records: readonly JournalRecord[]): Remembered {
  const remembered: Remembered = { entries: new Map(), conflicts: [], ring: undefined, pending: null };
  for (const record of records) {
    if ('entry' in record) remembered.entries.set(record.entry.key, record.entry);
    else if ('dropped' in record) remembered.entries.delete(record.dropped);
    else if ('conflict' in record) remembered.conflicts.push(record.conflict);
    else if ('pending' in record) remembered.pending = record.pending;
    else remembered.ring = record.ring;
  }
  return remembered;
}
