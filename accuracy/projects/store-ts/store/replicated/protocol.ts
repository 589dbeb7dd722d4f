/**
 * The store's protocol: elections, replication, and consistency levels.
 *
 * A change is on disk only after `await state.sync()` or `await log.sync()`. Other requests and timers run
 * during every `await`, so afterward, the node can have another term, role, or log.
 */
import { HttpError } from '../../shared/http-error.ts';
import { NoAnswer } from '../../shared/rpc-client.ts';
import type { Trace } from '../../shared/trace.ts';
import { gather } from '../gather.ts';
import type { Change } from './entry.ts';
import type { Held, KeyValues } from './key-values.ts';
import type { Ack, Level } from './levels.ts';
import type {
  FollowerResponse,
  Heartbeat,
  LastLogIndexResponse,
  Replicate,
  RequestVote,
  RequestVoteResponse,
} from './messages.ts';
import type { NodeState, Role } from './node-state.ts';
import type { Replica } from './replica.ts';
import type { ReplicationLog } from './replication-log.ts';
import type { Peers } from './rpc.ts';
import type { ReplicationSettings } from './settings.ts';
import { noQuorum } from './unavailable.ts';
import { Watermark } from './watermark.ts';

/** What a leader knows about a follower's log. */
interface Follower {
  readonly name: string;
  /** The next entry to send. */
  nextIndex: number;
  /** How much of the leader's log it has on disk. */
  matchIndex: number;
  /** Whether a `Replicate` is on its way. */
  sending: boolean;
}

/** What a node keeps while it leads in one term. */
interface Leadership {
  readonly term: number;
  /** The index of the term's empty entry. */
  readonly firstIndex: number;
  readonly followers: readonly Follower[];
  /** How much of the log is on the leader's own disk. */
  readonly stored: Watermark;
  /** How much of the log this leader has committed. */
  readonly committed: Watermark;
  /** How much of the log every node has on disk. */
  readonly everywhere: Watermark;
  /** When a majority last accepted a heartbeat, according to `performance.now`. */
  confirmedAt: number;
}

export class ReplicationProtocol {
  readonly state: NodeState;
  readonly log: ReplicationLog;
  readonly keyValues: KeyValues;
  readonly peers: Peers;
  readonly settings: ReplicationSettings;
  readonly trace: Trace;
  #electionTimer: NodeJS.Timeout | undefined;
  #heartbeatTimer: NodeJS.Timeout | undefined;
  #leadership: Leadership | undefined;
  #stopped = false;

  constructor(replica: Replica, peers: Peers, settings: ReplicationSettings, trace: Trace) {
    this.state = replica.state;
    this.log = replica.log;
    this.keyValues = replica.keyValues;
    this.peers = peers;
    this.settings = settings;
    this.trace = trace;
  }

  start(): void {
    this.#resetElectionTimer();
  }

  stop(): void {
    this.#stopped = true;
    clearTimeout(this.#electionTimer);
    this.#stopLeading();
  }

  /** Called with the term of every message and response, before it's handled. */
  onTerm(term: number): void {
    if (this.#stopped || term <= this.state.term) return;
    this.state.enterTerm(term, null);
    this.#follow(null);
  }

  /** `from` says that it leads in `term`. */
  async onHeartbeat(term: number, from: string, data: Heartbeat): Promise<FollowerResponse> {
    if (!this.#acceptLeader(term, from)) return this.#response(false);
    this.state.heardFromLeader(data.lastLogIndex);
    // A log that ends with one of this leader's entries matches the leader's log up to there.
    if (this.log.lastTerm === term) this.keyValues.commit(Math.min(data.commitIndex, this.log.lastIndex));
    return this.#response(true);
  }

  /** `from` says that it leads in `term`, and sends part of its log. */
  async onReplicate(term: number, from: string, data: Replicate): Promise<FollowerResponse> {
    if (!this.#acceptLeader(term, from)) return this.#response(false);
    const lastSent = data.prevIndex + data.entries.length;
    // This message doesn't say where the leader's log ends. The next heartbeat corrects the estimate.
    this.state.heardFromLeader(Math.max(this.state.leaderLastLogIndex, lastSent, data.commitIndex));
    if (this.log.termAt(data.prevIndex) !== data.prevTerm) return this.#response(false);
    this.log.merge(data.entries);
    this.keyValues.commit(Math.min(data.commitIndex, lastSent));
    await this.log.sync();
    return this.#response(this.state.term === term);
  }

  /** `from` is a candidate in `term`, and asks for this node's vote. */
  async onRequestVote(term: number, from: string, data: RequestVote): Promise<RequestVoteResponse> {
    const { state, log } = this;
    const free = state.votedFor === null || state.votedFor === from;
    const upToDate =
      data.lastLogTerm > log.lastTerm ||
      (data.lastLogTerm === log.lastTerm && data.lastLogIndex >= log.lastIndex);
    if (term < state.term || !free || !upToDate) return { granted: false };
    state.voteFor(from);
    this.#resetElectionTimer();
    await state.sync();
    return { granted: state.term === term };
  }

  /** Another node asks where this node's log ends, for a `quorum` read. */
  async onLastLogIndex(): Promise<LastLogIndexResponse> {
    return { lastLogIndex: this.log.lastIndex };
  }

  /**
   * A client puts or deletes a key.
   *
   * @returns the index of the write's entry, or undefined to forward the write to the leader
   * @throws HttpError 504 if the write was added to the log, but might be lost
   */
  async write(key: string, change: Change, ack: Ack): Promise<number | undefined> {
    const leadership = this.#leadership;
    if (leadership === undefined) return undefined;
    const index = this.#append(leadership, key, change);
    const progress = { one: leadership.stored, majority: leadership.committed, all: leadership.everywhere };
    if (await progress[ack].reaches(index, this.settings.requestTimeoutMs)) return index;
    throw new HttpError(504, 'timeout', 'Too few nodes have confirmed the write.');
  }

  /**
   * A client reads a key.
   *
   * @param token the last log index that the client has seen
   * @returns undefined to forward the read to the leader
   * @throws HttpError 503 if too few nodes can be reached
   */
  async read(key: string, level: Level, token: number): Promise<Held | undefined> {
    switch (level) {
      case 'eventual':
        return this.keyValues.get(key);
      case 'session':
        return this.#readSession(key, token);
      case 'quorum':
        return this.#readQuorum(key);
      case 'strong':
        return this.#readStrong(key);
    }
  }

  // Consistency levels

  async #readSession(key: string, token: number): Promise<Held | undefined> {
    if (await this.keyValues.applied.reaches(token, this.settings.sessionWaitMs))
      return this.keyValues.get(key);
    if (this.state.role === 'leader') throw noQuorum(`The leader hasn't applied entry ${token}.`);
    return undefined;
  }

  async #readQuorum(key: string): Promise<Held> {
    const { state, log, keyValues, peers } = this;
    const deadline = performance.now() + this.settings.requestTimeoutMs;
    const enough = (answers: number) => answers + 1 >= peers.majority;
    const ask = async (peer: string) => (await peers.call(peer, 'LastLogIndex', state.term, {})).lastLogIndex;
    const indexes = await gather(peers.names, ask, enough);
    if (!enough(indexes.size)) throw noQuorum('No majority responds.');
    const highest = Math.max(log.lastIndex, ...indexes.values());
    const caughtUp = await keyValues.applied.reaches(highest, Math.max(0, deadline - performance.now()));
    if (!caughtUp) throw noQuorum(`${state.nodeId} hasn't applied entry ${highest}.`);
    return keyValues.get(key);
  }

  async #readStrong(key: string): Promise<Held | undefined> {
    const leadership = this.#leadership;
    if (leadership === undefined) return undefined;
    const [confirmed, ready] = await Promise.all([
      this.#sendHeartbeats(leadership),
      // Until its first entry is committed, a leader might not have applied all acknowledged writes.
      leadership.committed.reaches(leadership.firstIndex, this.settings.requestTimeoutMs),
    ]);
    if (this.#leadership !== leadership) return undefined;
    if (!confirmed || !ready) throw noQuorum('No majority confirms the leader.');
    return this.keyValues.get(key);
  }

  // Following

  #setRole(role: Role, leader: string | null): void {
    this.state.role = role;
    this.state.leader = leader;
    this.trace.role(role, this.state.term, leader);
  }

  #follow(leader: string | null): void {
    if (this.state.role === 'leader') {
      this.#stopLeading();
      this.#resetElectionTimer();
    }
    this.#setRole('follower', leader);
  }

  /** Follows the sender of a message, unless its term is over. */
  #acceptLeader(term: number, leader: string): boolean {
    if (term < this.state.term) return false;
    if (this.state.leader !== leader) this.#follow(leader);
    this.#resetElectionTimer();
    return true;
  }

  #response(ok: boolean): FollowerResponse {
    return { ok, lastLogIndex: this.log.lastIndex };
  }

  // Elections

  #resetElectionTimer(): void {
    clearTimeout(this.#electionTimer);
    if (this.#stopped) return;
    const { electionMinMs, electionMaxMs } = this.settings;
    const delay = electionMinMs + Math.random() * (electionMaxMs - electionMinMs);
    this.#electionTimer = setTimeout(() => void this.#runElection(), delay);
  }

  async #runElection(): Promise<void> {
    const { state, log, peers } = this;
    const term = state.term + 1;
    const campaigning = () => !this.#stopped && state.role === 'candidate' && state.term === term;
    state.enterTerm(term, state.nodeId);
    this.#setRole('candidate', null);
    this.#resetElectionTimer();
    await state.sync();
    if (!campaigning()) return;

    const request = { lastLogIndex: log.lastIndex, lastLogTerm: log.lastTerm };
    const won = await this.#majorityAgrees(
      async (peer) => (await peers.call(peer, 'RequestVote', term, request)).granted,
    );
    if (won && campaigning()) this.#lead();
  }

  /** Asks every peer once. This node counts as a yes. */
  async #majorityAgrees(ask: (peer: string) => Promise<boolean>): Promise<boolean> {
    let agreed = 1;
    const count = async (peer: string) => {
      if (await ask(peer)) agreed += 1;
    };
    const enough = () => agreed >= this.peers.majority;
    await gather(this.peers.names, count, enough);
    return enough();
  }

  // Leading

  #lead(): void {
    clearTimeout(this.#electionTimer);
    this.#setRole('leader', this.state.nodeId);
    const firstIndex = this.log.lastIndex + 1;
    const leadership: Leadership = {
      term: this.state.term,
      firstIndex,
      followers: this.peers.names.map((name) => ({
        name,
        nextIndex: firstIndex,
        matchIndex: 0,
        sending: false,
      })),
      stored: new Watermark(),
      committed: new Watermark(),
      everywhere: new Watermark(),
      confirmedAt: performance.now(),
    };
    this.#leadership = leadership;
    this.#append(leadership, null, { value: null, deleted: false });
    this.#heartbeatTimer = setInterval(() => this.#tick(leadership), this.settings.heartbeatMs);
    this.#tick(leadership);
  }

  #tick(leadership: Leadership): void {
    if (performance.now() - leadership.confirmedAt >= this.settings.electionMaxMs) {
      this.#follow(null);
      return;
    }
    void this.#sendHeartbeats(leadership);
    this.#replicate(leadership);
  }

  #stopLeading(): void {
    clearInterval(this.#heartbeatTimer);
    this.#leadership?.stored.abandon();
    this.#leadership?.committed.abandon();
    this.#leadership?.everywhere.abandon();
    this.#leadership = undefined;
  }

  /** Resolves to whether a majority still follows this node. */
  async #sendHeartbeats(leadership: Leadership): Promise<boolean> {
    const { nodeId: leader, term } = this.state;
    const data = { leader, commitIndex: this.keyValues.commitIndex, lastLogIndex: this.log.lastIndex };
    const confirmed = await this.#majorityAgrees(
      async (peer) => (await this.peers.call(peer, 'Heartbeat', term, data)).ok,
    );
    if (confirmed) leadership.confirmedAt = performance.now();
    return confirmed;
  }

  /** Adds an entry, starts to store and replicate it, and returns its index. */
  #append(leadership: Leadership, key: string | null, change: Change): number {
    const { index } = this.log.append(leadership.term, key, change);
    void this.log.sync().then(() => {
      if (this.#leadership !== leadership) return;
      leadership.stored.raiseTo(index);
      this.#advanceCommit(leadership);
    });
    this.#replicate(leadership);
    return index;
  }

  #replicate(leadership: Leadership): void {
    for (const follower of leadership.followers) {
      if (!follower.sending) void this.#catchUp(leadership, follower);
    }
  }

  /** Sends a follower what it's missing. If it's silent, the heartbeat timer tries again. */
  async #catchUp(leadership: Leadership, follower: Follower): Promise<void> {
    follower.sending = true;
    try {
      while (follower.nextIndex <= this.log.lastIndex) {
        const prevIndex = follower.nextIndex - 1;
        const entries = this.log.batchFrom(follower.nextIndex);
        const { ok, lastLogIndex } = await this.peers.call(follower.name, 'Replicate', leadership.term, {
          prevIndex,
          prevTerm: this.log.termAt(prevIndex)!,
          entries,
          commitIndex: this.keyValues.commitIndex,
        });
        if (this.#leadership !== leadership) return;
        if (ok) {
          follower.matchIndex = prevIndex + entries.length;
          follower.nextIndex = follower.matchIndex + 1;
          this.#advanceCommit(leadership);
        } else {
          follower.nextIndex = Math.max(1, Math.min(prevIndex, lastLogIndex + 1));
        }
      }
    } catch (error) {
      if (!(error instanceof NoAnswer)) throw error;
    } finally {
      follower.sending = false;
    }
  }

  /** Commits the last entry that a majority has on disk, if it's from this term. */
  #advanceCommit(leadership: Leadership): void {
    const copies = [leadership.stored.value, ...leadership.followers.map(({ matchIndex }) => matchIndex)];
    const index = copies.sort((a, b) => b - a)[this.peers.majority - 1]!;
    if (index < leadership.firstIndex) return;
    this.keyValues.commit(index);
    leadership.committed.raiseTo(index);
    leadership.everywhere.raiseTo(Math.min(...copies));
  }
}
