import type { Trace } from '../../shared/trace.ts';
import { isAcknowledged } from './acknowledge.ts';
import { Election } from './election.ts';
import type { Change } from './entry.ts';
import { Follower } from './follower.ts';
import type { Held } from './key-values.ts';
import { Leadership } from './leadership.ts';
import type { Ack, Level } from './levels.ts';
import type {
  FollowerResponse,
  Heartbeat,
  LastLogIndexResponse,
  Replicate,
  RequestVote,
  RequestVoteResponse,
} from './messages.ts';
import { Quorum } from './quorum.ts';
import { Reads } from './reads.ts';
import type { Replica } from './replica.ts';
import type { Peers } from './rpc.ts';
import type { ReplicationSettings } from './settings.ts';
import { write } from './write.ts';

/** A node's part in electing a leader, replicating its log, and serving clients. */
export class ReplicationProtocol {
  readonly #election: Election;
  readonly #follower: Follower;
  readonly #quorum: Quorum;
  readonly #reads: Reads;
  /** What this node does as the leader; undefined while it doesn't lead. */
  #leadership: Leadership | undefined;

  constructor({ state, log, keyValues }: Replica, peers: Peers, settings: ReplicationSettings, trace: Trace) {
    const elected = () => {
      const { nodeId, term } = state;
      const loseMajority = () => this.#election.becomeFollower(null);
      this.#leadership = new Leadership(nodeId, term, log, keyValues, peers, settings, loseMajority);
      void this.#leadership.begin();
    };
    const deposed = () => {
      this.#leadership?.end();
      this.#leadership = undefined;
    };
    this.#election = new Election(state, log, peers, settings, { elected, deposed }, trace);
    this.#follower = new Follower(state, log, keyValues, this.#election, peers);
    this.#quorum = new Quorum(state, log, peers);
    this.#reads = new Reads(keyValues, this.#quorum, settings, () => this.#leadership);
  }

  start(): void {
    this.#election.start();
  }

  stop(): void {
    this.#election.stop();
    this.#leadership?.end();
  }

  /** Called with the term of every request and response, before it's handled. */
  onTerm(term: number): void {
    this.#election.observeTerm(term);
  }

  onRequestVote(term: number, from: string, data: RequestVote): Promise<RequestVoteResponse> {
    return this.#election.onRequestVote(term, from, data);
  }

  onHeartbeat(term: number, from: string, data: Heartbeat): Promise<FollowerResponse> {
    return this.#follower.onHeartbeat(term, from, data);
  }

  onReplicate(term: number, from: string, data: Replicate): Promise<FollowerResponse> {
    return this.#follower.onReplicate(term, from, data);
  }

  onLastLogIndex(): Promise<LastLogIndexResponse> {
    return this.#quorum.onLastLogIndex();
  }

  /** Returns the write's version, or undefined if this node doesn't lead. Throws HttpError 504. */
  async write(key: string, change: Change, ack: Ack): Promise<number | undefined> {
    const leadership = this.#leadership;
    if (leadership === undefined) return undefined;
    const isSafe = (index: number) => isAcknowledged(leadership, index, ack);
    const entry = await write(leadership, key, change, isSafe);
    return entry.index;
  }

  /** Returns what the key holds, or undefined if only the leader can respond. Throws HttpError 503. */
  read(key: string, level: Level = 'strong', token = 0): Promise<Held | undefined> {
    return this.#reads.read(key, level, token);
  }
}
