/**
 * The store's protocol: elections and replication in session 4, and consistency levels in session 5.
 * `npx dsc` shows what to build next. Add any fields, methods, and files that you need.
 *
 * The plumbing serves HTTP, refuses bad input, forwards requests to `state.leader`, and hands out session
 * tokens. It responds to `/health`, `/_log`, `/_lag`, and `Sync`, a message that you don't have to use. After a
 * restart, it loads the term, the vote, and the log, but the commit index can be lower than it was.
 *
 * The rest is up to you: the timers, every change of term, vote, role, or leader, which messages to send and
 * to repeat, what's committed, and when a client gets its response.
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
import type { NodeState } from './node-state.ts';
import type { Replica } from './replica.ts';
import type { ReplicationLog } from './replication-log.ts';
import type { Peers } from './rpc.ts';
import type { ReplicationSettings } from './settings.ts';
import { noQuorum } from './unavailable.ts';

export class ReplicationProtocol {
  /** Set `role` and `leader` directly. Change the term with `enterTerm`, and the vote with `voteFor`. */
  readonly state: NodeState;
  /** A leader uses `append` and `batchFrom`, and a follower uses `merge`. Indexes begin at 1. */
  readonly log: ReplicationLog;
  /**
   * `commit(index)` applies the log up to an entry that this node has, and `get(key)` reads the result.
   * `await applied.reaches(index, ms)` says whether that much was applied in time.
   */
  readonly keyValues: KeyValues;
  /**
   * `await call(to, 'Heartbeat', term, data)` sends a message once, and returns the data of its response.
   * messages.ts has the fields of both. Without a response within RPC_TIMEOUT_MS, it throws `NoAnswer`, which
   * crashes the node if nothing catches it. `gather` asks several nodes at once, and leaves out the silent ones.
   * `names` lists the other nodes, and `majority` is how many of all nodes make one.
   *
   * A follower's `ok` confirms only the `Replicate` that it responds to. Its `lastLogIndex` confirms nothing,
   * because it can include entries that aren't on disk yet, or that came from another leader.
   */
  readonly peers: Peers;
  /** The timeouts and the heartbeat interval, in ms. */
  readonly settings: ReplicationSettings;
  /** Call `trace.role(role, term, leader)` when one of them changes, so that timelines and logs show it. */
  readonly trace: Trace;

  constructor(replica: Replica, peers: Peers, settings: ReplicationSettings, trace: Trace) {
    this.state = replica.state;
    this.log = replica.log;
    this.keyValues = replica.keyValues;
    this.peers = peers;
    this.settings = settings;
    this.trace = trace;
  }

  /** Called once, when the node accepts requests. It's a follower with no leader. Start your timers here. */
  start(): void {
    // Not written yet. If your design doesn't need it, delete this comment.
  }

  /** Called once, just before the journal is closed. Stop your timers here. */
  stop(): void {
    // Not written yet. If your design doesn't need it, delete this comment.
  }

  /**
   * Another node is in this term, which can be earlier than this node's, the same, or later. Called for every
   * message, before its method below, and for every response, before `peers.call` returns.
   */
  onTerm(term: number): void {
    throw new Error('not implemented: onTerm');
  }

  /**
   * `from` says that it leads in `term`. As with every message, return only the data of the response. The
   * plumbing adds `state.term`, and waits until that term is on disk, but not for a vote or an entry.
   *
   * Session 5: `/_lag` reports what you last passed to `state.heardFromLeader`.
   */
  async onHeartbeat(term: number, from: string, data: Heartbeat): Promise<FollowerResponse> {
    throw new Error('not implemented: onHeartbeat');
  }

  /** `from` is a candidate in `term`, and asks for this node's vote. */
  async onRequestVote(term: number, from: string, data: RequestVote): Promise<RequestVoteResponse> {
    throw new Error('not implemented: onRequestVote');
  }

  /**
   * A client puts or deletes a key. Called on any node, and for many writes at once.
   *
   * @param ack which nodes must have the write on disk; always 'majority' in session 4
   * @returns the index of the write's entry, which acknowledges it, or undefined to forward it to the leader
   * @throws `new HttpError(504, 'timeout', message)` if the write was added to the log, but might be lost
   */
  async write(key: string, change: Change, ack: Ack): Promise<number | undefined> {
    throw new Error('not implemented: write');
  }

  /**
   * A client reads a key. Called on any node, and again if the read is forwarded and no leader serves it.
   *
   * @param level what the read promises; ignore it in session 4, where the leader serves all reads
   * @param token session 5: the last log index that the client has seen, or 0 if it sent no token
   * @returns `keyValues.get(key)`, even if there's no such key, or undefined to forward the read to the leader
   * @throws `noQuorum(message)` to refuse the read with a 503
   */
  async read(key: string, level: Level, token: number): Promise<Held | undefined> {
    throw new Error('not implemented: read');
  }

  /** `from` says that it leads in `term`, and sends part of its log. `data.entries` can be empty. */
  async onReplicate(term: number, from: string, data: Replicate): Promise<FollowerResponse> {
    throw new Error('not implemented: onReplicate');
  }

  /** Session 5: another node asks where this node's log ends, for a `quorum` read. */
  async onLastLogIndex(): Promise<LastLogIndexResponse> {
    throw new Error('not implemented: onLastLogIndex');
  }
}
