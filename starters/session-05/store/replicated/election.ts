// @dsc-stand-in: This is our code for session 4. It doesn't count as yours, even if you edit it.
// To write or finish your own: npx dsc start session-4

import { NoAnswer } from '../../shared/rpc-client.ts';
import type { Trace } from '../../shared/trace.ts';
import type { RequestVote, RequestVoteResponse } from './messages.ts';
import type { NodeState } from './node-state.ts';
import type { ReplicationLog } from './replication-log.ts';
import type { Peers } from './rpc.ts';
import type { ReplicationSettings } from './settings.ts';
import { shouldGrantVote } from './vote.ts';

/** What the rest of the node does when this node starts or stops leading. */
export interface ElectionListener {
  /** Called when this node becomes the leader, in its current term. */
  elected(): void;
  /** Called when this node no longer leads. */
  deposed(): void;
}

/** Decides who leads: waits for a leader, starts elections, votes, and steps down. */
export class Election {
  readonly #state: NodeState;
  readonly #log: ReplicationLog;
  readonly #peers: Peers;
  readonly #settings: ReplicationSettings;
  readonly #listener: ElectionListener;
  readonly #trace: Trace;
  #timer: NodeJS.Timeout | undefined;
  #stopped = false;

  constructor(
    state: NodeState,
    log: ReplicationLog,
    peers: Peers,
    settings: ReplicationSettings,
    listener: ElectionListener,
    trace: Trace,
  ) {
    this.#state = state;
    this.#log = log;
    this.#peers = peers;
    this.#settings = settings;
    this.#listener = listener;
    this.#trace = trace;
  }

  start(): void {
    this.#waitForLeader();
  }

  stop(): void {
    this.#stopped = true;
    clearTimeout(this.#timer);
  }

  /**
   * Every request and response carries its sender's term. A later one means that this node's term is over.
   * That takes effect at once, and goes into the journal. It doesn't prove that there's a leader, so a running
   * election timer keeps running.
   */
  observeTerm(term: number): void {
    if (term <= this.#state.term) return;
    this.#state.enterTerm(term, null);
    this.becomeFollower(null);
  }

  /** Becomes a follower of this leader or, if it's null, of the one it hears from next. */
  becomeFollower(leader: string | null): void {
    const { role, leader: followed } = this.#state;
    this.#state.role = 'follower';
    this.#state.leader = leader;
    if (leader !== null || role === 'leader') this.#waitForLeader();
    if (role === 'leader') this.#listener.deposed();
    if (role !== 'follower' || leader !== followed) this.#traceRole();
  }

  /** Message `RequestVote`: a candidate asks for this node's vote. */
  async onRequestVote(term: number, from: string, data: RequestVote): Promise<RequestVoteResponse> {
    const request = { ...data, term, candidate: from };
    const granted = shouldGrantVote(
      {
        term: this.#state.term,
        votedFor: this.#state.votedFor,
        lastLogTerm: this.#log.lastTerm,
        lastLogIndex: this.#log.lastIndex,
      },
      request,
    );
    if (granted) {
      this.#state.voteFor(from);
      this.#waitForLeader();
    }
    await this.#state.sync();
    return { granted };
  }

  /** Restarts the election timer. The time is random, so that two elections rarely start at once. */
  #waitForLeader(): void {
    clearTimeout(this.#timer);
    if (this.#stopped || this.#state.role === 'leader') return;
    const { electionMinMs, electionMaxMs } = this.#settings;
    const timeoutMs = electionMinMs + Math.random() * (electionMaxMs - electionMinMs);
    this.#timer = setTimeout(this.electionTimerFired, timeoutMs);
  }

  /** The book's figures recognize the election timer by this name. */
  readonly electionTimerFired = () => void this.#stand();

  /** As far as this node knows, there's no leader. So it asks the others to vote for it, in a new term. */
  async #stand(): Promise<void> {
    const state = this.#state;
    const term = state.term + 1;
    state.enterTerm(term, state.nodeId);
    state.role = 'candidate';
    state.leader = null;
    this.#traceRole();
    this.#waitForLeader();
    await state.sync();
    const standing = () => state.role === 'candidate' && state.term === term && !this.#stopped;
    let votes = 0;
    const countVote = () => {
      votes += 1;
      if (standing() && votes >= this.#peers.majority) this.#win();
    };
    countVote();
    const ask = async (peer: string) => {
      if (standing() && (await this.#askForVote(peer, term))) countVote();
    };
    await Promise.all(this.#peers.names.map(ask));
  }

  async #askForVote(peer: string, term: number): Promise<boolean> {
    const { lastTerm: lastLogTerm, lastIndex: lastLogIndex } = this.#log;
    try {
      const answer = await this.#peers.call(peer, 'RequestVote', term, { lastLogTerm, lastLogIndex });
      return answer.granted === true;
    } catch (error) {
      if (error instanceof NoAnswer) return false;
      throw error;
    }
  }

  #win(): void {
    clearTimeout(this.#timer);
    this.#state.role = 'leader';
    this.#state.leader = this.#state.nodeId;
    this.#traceRole();
    this.#listener.elected();
  }

  #traceRole(): void {
    const { role, term, leader } = this.#state;
    this.#trace.role(role, term, leader);
  }
}
