// The state that all loops share, the follower's and the candidate's loops, and the handlers for incoming messages.

import { node } from '../shared/env.ts';
import { post } from '../shared/http.ts';
import { type Fields, isCount, isObject } from '../shared/json.ts';
import { Condition } from './condition.ts';
import { Leadership } from './leadership.ts';
import { Machine } from './machine.ts';
import type { AppendEntries, Message, Payload, RequestVote } from './messages.ts';
import { settings } from './settings.ts';
import type { Stable } from './stable.ts';

export class Raft {
  readonly stable: Stable;
  readonly machine = new Machine();
  readonly changed = new Condition();
  readonly majority = Math.floor((node.peers.size + 1) / 2) + 1;
  role: 'follower' | 'candidate' | 'leader' = 'follower';
  leader: string | null = null;
  leadership: Leadership | undefined;
  commitIndex = 0;
  #electionAt = 0;

  constructor(stable: Stable) {
    this.stable = stable;
  }

  async run(): Promise<never> {
    this.#restartTimer();
    while (true) {
      const remaining = this.#electionAt - performance.now();
      // A restarted timer can be due sooner than the one it replaces.
      const awaited = this.#electionAt;
      if (remaining > 0) await this.changed.wait(() => this.#electionAt < awaited, remaining);
      else await this.#campaign();
    }
  }

  async #campaign(): Promise<void> {
    const term = this.stable.term + 1;
    this.stable.save({ term, votedFor: node.id });
    this.role = 'candidate';
    this.leader = null;
    this.#restartTimer();
    let votes = 0;
    const count = (granted: boolean) => {
      if (granted) votes++;
      this.changed.broadcast();
    };
    const data = { lastLogIndex: this.stable.lastIndex, lastLogTerm: this.stable.lastTerm };
    void this.stable.synced().then(() => count(true));
    for (const peer of node.peers.keys()) {
      void this.call(peer, { type: 'RequestVote', data }).then((reply) => count(reply?.voteGranted === true));
    }
    const running = () => this.role === 'candidate';
    await this.changed.wait(() => !running() || votes >= this.majority, this.#electionAt - performance.now());
    if (running() && votes >= this.majority) await this.#lead();
  }

  async #lead(): Promise<void> {
    this.role = 'leader';
    this.leader = node.id;
    this.leadership = new Leadership(this);
    await this.leadership.run();
    this.#restartTimer();
  }

  follow(leader: string | null): void {
    this.role = 'follower';
    this.leader = leader;
    this.leadership = undefined;
    this.changed.broadcast();
  }

  commit(index: number): void {
    if (index <= this.commitIndex) return;
    for (const entry of this.stable.entries(this.commitIndex + 1, index - this.commitIndex)) {
      const outcome = this.machine.apply(entry);
      this.leadership?.applied(entry.index, outcome);
    }
    this.commitIndex = index;
    this.changed.broadcast();
  }

  /** Resolves to the response's data, or to undefined if there's none or the term has ended in the meantime. */
  async call(to: string, payload: Payload): Promise<Fields | undefined> {
    const { term } = this.stable;
    await this.stable.synced();
    if (term !== this.stable.term) return undefined;
    const reply = await post(to, '/raft', { ...payload, term, from: node.id, to }, settings.rpcTimeoutMs);
    if (reply?.type !== `${payload.type}Response` || !isCount(reply.term) || !isObject(reply.data))
      return undefined;
    this.#observe(reply.term);
    return reply.term === term && this.stable.term === term ? reply.data : undefined;
  }

  /** Decides without awaiting, so no other loop can interfere. Only the response waits for the disk. */
  async receive(message: Message): Promise<Fields> {
    const { type, from, term } = message;
    this.#observe(term);
    const data =
      type === 'RequestVote' ? this.#vote(from, term, message.data) : this.#append(from, term, message.data);
    const response = { type: `${type}Response`, term: this.stable.term, from: node.id, to: from, data };
    await this.stable.synced();
    return response;
  }

  #vote(from: string, term: number, { lastLogIndex, lastLogTerm }: RequestVote): Fields {
    const { stable } = this;
    const upToDate = (lastLogTerm - stable.lastTerm || lastLogIndex - stable.lastIndex) >= 0;
    const voteGranted = term === stable.term && (stable.votedFor ?? from) === from && upToDate;
    if (voteGranted) {
      stable.save({ term, votedFor: from });
      this.#restartTimer();
    }
    return { voteGranted };
  }

  #append(
    from: string,
    term: number,
    { prevLogIndex, prevLogTerm, entries, leaderCommit }: AppendEntries,
  ): Fields {
    if (term < this.stable.term) return { success: false, matchIndex: 0 };
    this.#restartTimer();
    this.follow(from);
    if (this.stable.termAt(prevLogIndex) !== prevLogTerm) {
      return { success: false, matchIndex: 0, conflictIndex: this.#conflictIndex(prevLogIndex) };
    }
    for (const entry of entries) {
      if (this.stable.termAt(entry.index) !== entry.term) this.stable.save(entry);
    }
    const matchIndex = prevLogIndex + entries.length;
    this.commit(Math.min(leaderCommit, matchIndex));
    return { success: true, matchIndex };
  }

  /** Lets the leader skip a whole term of entries with one refusal. */
  #conflictIndex(refused: number): number {
    if (refused > this.stable.lastIndex) return this.stable.lastIndex + 1;
    let index = Math.max(refused, 1);
    while (index > 1 && this.stable.termAt(index - 1) === this.stable.termAt(refused)) index--;
    return index;
  }

  #observe(term: number): void {
    if (term <= this.stable.term) return;
    this.stable.save({ term, votedFor: null });
    this.follow(null);
  }

  #restartTimer(): void {
    const { electionMinMs, electionMaxMs } = settings;
    this.#electionAt = performance.now() + electionMinMs + Math.random() * (electionMaxMs - electionMinMs);
    this.changed.broadcast();
  }
}
