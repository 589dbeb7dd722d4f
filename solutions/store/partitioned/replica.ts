import type { Trace } from '../../shared/trace.ts';
import { type Entry, stampOf } from './entry.ts';
import type { Journal, Remembered } from './journal.ts';
import { type Conflict, conflictBetween, resolve } from './merge.ts';
import type { Mode } from './settings.ts';

/** `GET /_conflicts` shows only the latest conflicts, at most this many. */
const MAX_CONFLICTS = 1000;

/** The entries that this node holds: in memory and in the journal. */
export class Replica {
  readonly #journal: Journal;
  readonly #mode: Mode;
  readonly #trace: Trace;
  readonly #entries: Map<string, Entry>;
  readonly #conflicts: Conflict[];
  readonly #changedKeys = new Set<string>();

  constructor(journal: Journal, { entries, conflicts }: Remembered, mode: Mode, trace: Trace) {
    this.#journal = journal;
    this.#mode = mode;
    this.#trace = trace;
    this.#entries = entries;
    this.#conflicts = conflicts;
  }

  /** The keys whose entries were stored or dropped since the last call. */
  takeChangedKeys(): string[] {
    const keys = [...this.#changedKeys];
    this.#changedKeys.clear();
    return keys;
  }

  /** Oldest first. */
  get conflicts(): readonly Conflict[] {
    return this.#conflicts;
  }

  get(key: string): Entry | undefined {
    return this.#entries.get(key);
  }

  all(): Entry[] {
    return [...this.#entries.values()];
  }

  // ANCHOR: store
  /** Stores an entry, unless this node has a better one. Safe on disk only after `sync`. */
  store(entry: Entry): void {
    const mine = this.#entries.get(entry.key);
    const kept = mine === undefined ? entry : resolve(mine, entry, this.#mode);
    if (mine !== undefined && this.#mode === 'ap') this.#noteLoss(mine, entry, kept);
    if (mine !== undefined && stampOf(kept) === stampOf(mine)) return;
    this.#entries.set(entry.key, kept);
    this.#journal.append({ entry: kept });
    this.#changedKeys.add(entry.key);
  }
  // ANCHOR_END: store

  /** Drops an entry that other nodes own. */
  drop(key: string): void {
    this.#entries.delete(key);
    this.#journal.append({ dropped: key });
    this.#changedKeys.add(key);
  }

  /** Resolves when everything stored so far is on disk. */
  sync(): Promise<void> {
    return this.#journal.sync();
  }

  /** Records a conflict if an entry was replaced by a writer that didn't know about it. */
  #noteLoss(mine: Entry, theirs: Entry, kept: Entry): void {
    const conflict = conflictBetween(kept, mine) ?? conflictBetween(kept, theirs);
    if (conflict === undefined || this.#isNoted(conflict)) return;
    this.#conflicts.push(conflict);
    if (this.#conflicts.length > MAX_CONFLICTS) this.#conflicts.shift();
    this.#journal.append({ conflict });
    const { key, lost } = conflict;
    this.#trace.event('state', { key, kept: `by ${kept.writer}`, lost: `by ${lost.writer}` });
    this.#trace.say(`keeps ${kept.writer}'s write to ${key}, and loses ${lost.writer}'s`);
  }

  /** The same loss can come up again, because several owners send the same entry. */
  #isNoted({ key, lost }: Conflict): boolean {
    return this.#conflicts.some(
      (known) =>
        known.key === key &&
        known.lost.writer === lost.writer &&
        known.lost.seen[lost.writer] === lost.seen[lost.writer],
    );
  }
}
