import type { AppendEntries, AppendResult, LogEntry } from './messages.ts';

/** The log of a correct follower, played by the checker. (Raft paper, figure 2) */
export class FollowerLog {
  readonly entries: LogEntry[] = [];
  /** Whether a refusal tells the leader where to try next. */
  hints = false;

  handle({ prevLogIndex, prevLogTerm, entries }: AppendEntries): AppendResult {
    if (this.termAt(prevLogIndex) !== prevLogTerm) return this.#refuse(prevLogIndex);
    for (const entry of entries) {
      if (this.termAt(entry.index) === entry.term) continue;
      this.entries.length = Math.min(this.entries.length, entry.index - 1);
      this.entries.push(entry);
    }
    return { success: true, matchIndex: prevLogIndex + entries.length };
  }

  /** The term of an entry: 0 for index 0, which is before the log, and undefined if there's no such entry. */
  termAt(index: number): number | undefined {
    return index === 0 ? 0 : this.entries[index - 1]?.term;
  }

  #refuse(prevLogIndex: number): AppendResult {
    const refusal = { success: false, matchIndex: 0 };
    if (!this.hints) return refusal;
    const term = this.termAt(prevLogIndex);
    if (term === undefined) return { ...refusal, conflictIndex: this.entries.length + 1 };
    const first = this.entries.find((entry) => entry.term === term)!;
    return { ...refusal, conflictIndex: first.index, conflictTerm: term };
  }
}
