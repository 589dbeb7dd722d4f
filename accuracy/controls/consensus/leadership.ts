// One term as the leader: a loop per follower, and one that steps down when the majority falls silent.
// Each term gets a new object, so a late response can't touch the progress of a later term.

import { node } from '../shared/env.ts';
import { type Fields, isCount } from '../shared/json.ts';
import type { Condition } from './condition.ts';
import type { Outcome } from './machine.ts';
import type { Command, Payload } from './messages.ts';
import { settings } from './settings.ts';
import type { Stable } from './stable.ts';

/** What a leader needs from its node. */
type Raft = {
  readonly stable: Stable;
  readonly changed: Condition;
  readonly majority: number;
  readonly commitIndex: number;
  readonly leadership: Leadership | undefined;
  call(to: string, payload: Payload): Promise<Fields | undefined>;
  commit(index: number): void;
  follow(leader: null): void;
};

type Follower = {
  id: string;
  nextIndex: number;
  matchIndex: number;
  heardAt: number;
  /** How many reads had arrived when the latest message that it answered was sent. */
  confirmedReads: number;
  owesResponse: boolean;
};

export class Leadership {
  readonly #raft: Raft;
  readonly #firstIndex: number;
  readonly #followers: Follower[];
  readonly #proposals = new Map<number, { outcome?: Outcome | undefined }>();
  #syncedIndex = 0;
  #reads = 0;

  constructor(raft: Raft) {
    this.#raft = raft;
    this.#firstIndex = raft.stable.lastIndex + 1;
    const start = { nextIndex: this.#firstIndex, matchIndex: 0, confirmedReads: 0, owesResponse: false };
    this.#followers = [...node.peers.keys()].map((id) => ({ id, heardAt: performance.now(), ...start }));
  }

  get #over(): boolean {
    return this.#raft.leadership !== this;
  }

  async run(): Promise<void> {
    void this.#write(null);
    for (const follower of this.#followers) void this.#replicate(follower);
    while (!this.#over) {
      const now = performance.now();
      const remaining = this.#reachedByMajority(now, 'heardAt') + settings.electionMaxMs - now;
      if (remaining > 0) await this.#wait(() => false, remaining);
      else this.#raft.follow(null);
    }
  }

  /** Resolves to undefined if the command's fate is unknown. */
  async propose(command: Command): Promise<{ index: number; term: number; outcome: Outcome } | undefined> {
    const { term, lastIndex } = this.#raft.stable;
    const index = lastIndex + 1;
    const proposal: { outcome?: Outcome | undefined } = {};
    this.#proposals.set(index, proposal);
    void this.#write(command);
    await this.#wait(() => proposal.outcome !== undefined, settings.requestTimeoutMs);
    this.#proposals.delete(index);
    return proposal.outcome && { index, term, outcome: proposal.outcome };
  }

  applied(index: number, outcome: Outcome | undefined): void {
    const proposal = this.#proposals.get(index);
    if (proposal) proposal.outcome = outcome;
  }

  /** Resolves to true once the local state is known to hold every write that finished before this call. */
  async confirm(): Promise<boolean> {
    const read = ++this.#reads;
    const confirmed = () =>
      this.#raft.commitIndex >= this.#firstIndex && this.#reachedByMajority(read, 'confirmedReads') >= read;
    this.#raft.changed.broadcast();
    await this.#wait(confirmed, settings.requestTimeoutMs);
    return !this.#over && confirmed();
  }

  async #write(command: Command | null): Promise<void> {
    const { stable, changed } = this.#raft;
    const index = stable.lastIndex + 1;
    stable.save({ index, term: stable.term, command });
    changed.broadcast();
    await stable.synced();
    this.#syncedIndex = index;
    this.#advanceCommit();
  }

  /** Doesn't await the exchange, because a lost message must not hold up the next heartbeat. */
  async #replicate(follower: Follower): Promise<void> {
    while (!this.#over) {
      const reads = this.#reads;
      void this.#exchange(follower);
      const hasNews = () => follower.nextIndex <= this.#raft.stable.lastIndex || this.#reads > reads;
      await this.#wait(() => !follower.owesResponse && hasNews(), settings.heartbeatMs);
    }
  }

  async #exchange(follower: Follower): Promise<void> {
    const { stable, commitIndex } = this.#raft;
    const reads = this.#reads;
    const prevLogIndex = follower.nextIndex - 1;
    // A silent follower gets only empty heartbeats, so that copies of a large batch don't pile up.
    const entries = stable.entries(
      follower.nextIndex,
      follower.owesResponse ? 0 : settings.maxEntriesPerAppend,
    );
    const data = {
      prevLogIndex,
      prevLogTerm: stable.termAt(prevLogIndex) ?? 0,
      entries,
      leaderCommit: commitIndex,
    };
    follower.owesResponse = true;
    const reply = await this.#raft.call(follower.id, { type: 'AppendEntries', data });
    if (!reply || this.#over) return;
    follower.owesResponse = false;
    follower.heardAt = performance.now();
    follower.confirmedReads = Math.max(follower.confirmedReads, reads);
    if (reply.success === true) {
      follower.matchIndex = Math.max(follower.matchIndex, prevLogIndex + entries.length);
      follower.nextIndex = follower.matchIndex + 1;
      this.#advanceCommit();
    } else {
      const hint = isCount(reply.conflictIndex) ? reply.conflictIndex : prevLogIndex;
      follower.nextIndex = Math.max(
        follower.matchIndex + 1,
        Math.min(hint, prevLogIndex, follower.nextIndex),
      );
    }
    this.#raft.changed.broadcast();
  }

  #advanceCommit(): void {
    const index = this.#reachedByMajority(this.#syncedIndex, 'matchIndex');
    // Entries from earlier terms can't be committed by counting copies (figure 8).
    if (!this.#over && index >= this.#firstIndex) this.#raft.commit(index);
  }

  #reachedByMajority(own: number, field: 'matchIndex' | 'heardAt' | 'confirmedReads'): number {
    const values = [own, ...this.#followers.map((follower) => follower[field])];
    return values.sort((a, b) => b - a)[this.#raft.majority - 1] ?? 0;
  }

  #wait(ready: () => boolean, timeoutMs: number): Promise<void> {
    return this.#raft.changed.wait(() => this.#over || ready(), timeoutMs);
  }
}
