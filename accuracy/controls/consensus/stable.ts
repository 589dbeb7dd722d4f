// Figure 2's persistent state. A change is visible at once, and on disk when `synced` resolves.

import type { Journal } from '../shared/journal.ts';
import type { Entry } from './messages.ts';

/** An entry replaces the one at its index and drops all later ones, so truncating needs no record of its own. */
export type Change = { term: number; votedFor: string | null } | Entry;

export class Stable {
  term = 0;
  votedFor: string | null = null;
  readonly #log: Entry[] = [];
  readonly #journal: Journal<Change>;

  constructor(journal: Journal<Change>, history: Change[]) {
    this.#journal = journal;
    for (const change of history) this.#apply(change);
  }

  get lastIndex(): number {
    return this.#log.length;
  }

  get lastTerm(): number {
    return this.#log.at(-1)?.term ?? 0;
  }

  termAt(index: number): number | undefined {
    return index === 0 ? 0 : this.#log[index - 1]?.term;
  }

  entries(from: number, limit: number): Entry[] {
    return this.#log.slice(from - 1, from - 1 + limit);
  }

  save(change: Change): void {
    this.#apply(change);
    this.#journal.append(change);
  }

  synced(): Promise<void> {
    return this.#journal.synced();
  }

  #apply(change: Change): void {
    if ('index' in change) {
      this.#log.length = change.index - 1;
      this.#log.push(change);
    } else {
      this.term = change.term;
      this.votedFor = change.votedFor;
    }
  }
}
