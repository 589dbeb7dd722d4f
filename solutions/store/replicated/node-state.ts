import type { Journal, Remembered } from './journal.ts';

export type Role = 'leader' | 'follower' | 'candidate';

/** Who leads, in which term, and what this node's role is. */
export class NodeState {
  readonly nodeId: string;
  readonly #journal: Journal;
  role: Role = 'follower';
  /** null while no leader is known. */
  leader: string | null = null;
  // @since 5
  /** How long the leader's log was when this node last heard from it. */
  leaderLastLogIndex = 0;
  /** When that was, according to `performance.now`: null if never. */
  leaderHeardAt: number | null = null;
  // @end
  #term: number;
  #votedFor: string | null;

  constructor(nodeId: string, journal: Journal, { term, votedFor }: Remembered) {
    this.nodeId = nodeId;
    this.#journal = journal;
    this.#term = term;
    this.#votedFor = votedFor;
  }

  get term(): number {
    return this.#term;
  }

  /** The candidate that got this node's vote in this term. */
  get votedFor(): string | null {
    return this.#votedFor;
  }

  // ANCHOR: durable-vote
  /** Enters a later term. It must be on disk (after `sync`) before any response is sent. */
  enterTerm(term: number, votedFor: string | null): void {
    this.#term = term;
    this.#votedFor = votedFor;
    this.#journal.append({ term, votedFor });
  }

  /**
   * Gives this term's vote to a candidate. The vote is on disk only after `sync`, and a node that forgets its
   * vote can vote twice.
   */
  voteFor(candidate: string): void {
    this.enterTerm(this.#term, candidate);
  }
  // ANCHOR_END: durable-vote

  // @since 5
  /** Records for `/_lag` that a message has just arrived from the leader, whose log ends at this index. */
  heardFromLeader(lastLogIndex: number): void {
    this.leaderLastLogIndex = lastLogIndex;
    this.leaderHeardAt = performance.now();
  }

  // @end
  /** Resolves when the term and the vote are on disk. */
  sync(): Promise<void> {
    return this.#journal.sync();
  }
}
