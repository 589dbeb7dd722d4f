import { NoAnswer } from '../../shared/rpc-client.ts';
import type { Election } from './election.ts';
import type { KeyValues } from './key-values.ts';
import type { FollowerResponse, Heartbeat, Replicate } from './messages.ts';
import type { NodeState } from './node-state.ts';
import type { ReplicationLog } from './replication-log.ts';
import type { Peers } from './rpc.ts';
import { takeOver } from './take-over.ts';

/** What a node does when it doesn't lead: it copies the leader's log. */
export class Follower {
  readonly #state: NodeState;
  readonly #log: ReplicationLog;
  readonly #keyValues: KeyValues;
  readonly #election: Election;
  readonly #peers: Peers;
  /** Up to this index, the log is known to match that of this term's leader. */
  #agreed = { term: 0, index: 0 };
  #catchingUp = false;

  constructor(state: NodeState, log: ReplicationLog, keyValues: KeyValues, election: Election, peers: Peers) {
    this.#state = state;
    this.#log = log;
    this.#keyValues = keyValues;
    this.#election = election;
    this.#peers = peers;
  }

  /** Message `Heartbeat`: the leader is alive, and this much of its log is committed. */
  async onHeartbeat(term: number, from: string, data: Heartbeat): Promise<FollowerResponse> {
    const ok = this.#accepts(term);
    if (ok) {
      this.#election.becomeFollower(from);
      this.#state.heardFromLeader(data.lastLogIndex); // @since 5
      this.#learnCommit(term, data.commitIndex);
      await this.#state.sync();
    }
    return { ok, lastLogIndex: this.#log.lastIndex };
  }

  /** Message `Replicate`: part of the leader's log. `ok` promises that this node has it on disk. */
  async onReplicate(term: number, from: string, data: Replicate): Promise<FollowerResponse> {
    const { prevIndex, prevTerm, entries, commitIndex } = data;
    const part = { term, prevIndex, prevTerm, entries };
    const accepted = this.#accepts(term);
    if (accepted) this.#election.becomeFollower(from);
    const leads = this.#state.role === 'leader';
    const ok = !leads && (await takeOver(this.#log, this.#state.term, part)) && term === this.#state.term;
    if (ok) {
      const index = part.prevIndex + part.entries.length;
      this.#state.heardFromLeader(index); // @since 5
      this.#agree(term, index);
      this.#learnCommit(term, commitIndex);
    } else if (accepted) {
      void this.#catchUp(from, term);
    }
    return { ok, lastLogIndex: this.#log.lastIndex };
  }

  /**
   * Whether to accept a leader's message from this term. The leader of an earlier term has been replaced, and
   * if this node leads, no other node can lead in the same term.
   */
  #accepts(term: number): boolean {
    return term === this.#state.term && this.#state.role !== 'leader';
  }

  #agree(term: number, index: number): void {
    if (term === this.#agreed.term) this.#agreed.index = Math.max(this.#agreed.index, index);
    else this.#agreed = { term, index };
  }

  /** Applies what the leader has committed, as far as the logs are known to match. */
  #learnCommit(term: number, commitIndex: number): void {
    // Only this leader writes entries of its term, so a log that ends in one matches, even after a restart.
    if (this.#log.lastTerm === term) this.#agree(term, this.#log.lastIndex);
    if (term === this.#agreed.term) this.#keyValues.commit(Math.min(commitIndex, this.#agreed.index));
  }

  // ANCHOR: catch-up
  /**
   * Asks the leader for everything after this node's last committed entry. The two logs are certain to match
   * only up to that point.
   */
  async #catchUp(leader: string, term: number): Promise<void> {
    if (this.#catchingUp) return;
    this.#catchingUp = true;
    try {
      let from = this.#keyValues.commitIndex + 1;
      for (;;) {
        const { entries, commitIndex } = await this.#peers.call(leader, 'Sync', term, { from });
        if (term !== this.#state.term || entries.length === 0 || entries[0]?.index !== from) return;
        this.#log.merge(entries);
        await this.#log.sync();
        from += entries.length;
        this.#agree(term, from - 1);
        this.#learnCommit(term, commitIndex);
      }
    } catch (error) {
      // The leader is gone or deposed. The next one will send its log again.
      if (!(error instanceof NoAnswer)) throw error;
    } finally {
      this.#catchingUp = false;
    }
  }
  // ANCHOR_END: catch-up
}
