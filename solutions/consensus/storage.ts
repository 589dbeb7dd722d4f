import { Storage } from '../shared/storage.ts';
import type { PersistentState } from './basic-state.ts';
import { lastIndex } from './log.ts';
import type { LogEntry } from './messages.ts';

const FILE = 'raft.log';

/** A record in the file: a single change. */
type Record =
  | { entry: LogEntry }
  /** All entries from this index on were removed. */
  | { cutFrom: number }
  | { currentTerm: number; votedFor: string | null };

/** A node's term, vote, and log on disk. */
export class RaftStorage {
  readonly #storage: Storage;
  /** What's on disk, or on its way there. */
  readonly #written: PersistentState;

  private constructor(storage: Storage, written: PersistentState) {
    this.#storage = storage;
    this.#written = written;
  }

  /** Opens the file, and reads what the node has saved. */
  static async open(dataDir: string): Promise<{ storage: RaftStorage; durable: PersistentState }> {
    const { storage, records } = await Storage.open(dataDir, FILE);
    const durable = replay(records as Record[]);
    return { storage: new RaftStorage(storage, { ...durable, log: [...durable.log] }), durable };
  }

  // ANCHOR: raft-save
  /** Records what has changed since the last call. It's safe only after `sync`. */
  save({ currentTerm, votedFor, log }: PersistentState): void {
    const written = this.#written;
    if (currentTerm !== written.currentTerm || votedFor !== written.votedFor) {
      this.#storage.append({ currentTerm, votedFor });
      Object.assign(written, { currentTerm, votedFor });
    }
    // Entries never change. They're only added or removed at the end.
    let same = Math.min(lastIndex(log), lastIndex(written.log));
    while (same > 0 && log[same - 1] !== written.log[same - 1]) same -= 1;
    if (same < lastIndex(written.log)) this.#storage.append({ cutFrom: same + 1 });
    const added = log.slice(same);
    for (const entry of added) this.#storage.append({ entry });
    written.log.splice(same, Number.POSITIVE_INFINITY, ...added);
  }
  // ANCHOR_END: raft-save

  /** Resolves when everything recorded so far is on disk. */
  sync(): Promise<void> {
    return this.#storage.sync();
  }

  close(): Promise<void> {
    return this.#storage.close();
  }
}

/** Rebuilds a node's state from its records. */
export function replay(records: readonly Record[]): PersistentState {
  const durable: PersistentState = { currentTerm: 0, votedFor: null, log: [] };
  for (const record of records) {
    if ('entry' in record) durable.log.push(record.entry);
    else if ('cutFrom' in record) durable.log.length = record.cutFrom - 1;
    else Object.assign(durable, record);
  }
  return durable;
}
