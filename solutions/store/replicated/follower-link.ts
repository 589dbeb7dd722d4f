import { NoAnswer } from '../../shared/rpc-client.ts';
import type { FollowerResponse, Heartbeat, Replicate } from './messages.ts';
import type { ReplicationLog } from './replication-log.ts';
import type { Peers } from './rpc.ts';

/** What a leader's links to its followers have in common. */
export interface LinkSettings {
  term: number;
  leader: string;
  log: ReplicationLog;
  peers: Peers;
  commitIndex(): number;
  /** Called when the follower has stored more entries. */
  stored(): void;
}

/** A leader's link to one of its followers. */
export class FollowerLink {
  readonly follower: string;
  readonly #settings: LinkSettings;
  /** Index of the entry to send next. */
  #next: number;
  #storedIndex = 0;
  #sending = false;
  /** Whether the follower didn't respond to the last batch, or to anything since. */
  #silent = false;
  #heardAt = performance.now();
  #closed = false;

  constructor(follower: string, settings: LinkSettings) {
    this.follower = follower;
    this.#settings = settings;
    this.#next = settings.log.lastIndex + 1;
  }

  /** The index up to which the follower is known to have the leader's log on disk. */
  get storedIndex(): number {
    return this.#storedIndex;
  }

  /** When it last responded, according to `performance.now`. */
  get heardAt(): number {
    return this.#heardAt;
  }

  /** Stops sending. */
  close(): void {
    this.#closed = true;
  }

  // ANCHOR: heartbeat
  /** Says "I'm still here". Throws NoAnswer if the follower doesn't respond, or has another leader. */
  async heartbeat(): Promise<void> {
    const { leader, log, commitIndex } = this.#settings;
    const data = { leader, commitIndex: commitIndex(), lastLogIndex: log.lastIndex };
    const answer = await this.#call('Heartbeat', data);
    if (answer.ok !== true) throw new NoAnswer(`${this.follower} follows another leader`);
    if (this.#sending || this.#storedIndex === log.lastIndex) return;
    // The follower is missing entries, or has different ones. Start again from the end of its log.
    this.#next = Math.min(answer.lastLogIndex, log.lastIndex) + 1;
    void this.#send();
  }
  // ANCHOR_END: heartbeat

  /** Sends the follower new entries, unless that's already in progress. A silent one gets only heartbeats. */
  push(): void {
    if (!this.#sending && !this.#silent) void this.#send();
  }

  // ANCHOR: replicate
  /** Sends the log in batches until the follower has all of it, refuses a batch, or doesn't respond. */
  async #send(): Promise<void> {
    const { log, commitIndex, stored } = this.#settings;
    this.#sending = true;
    try {
      do {
        const entries = log.batchFrom(this.#next);
        const prevIndex = this.#next - 1;
        const prevTerm = log.termAt(prevIndex) ?? 0;
        const data = { prevIndex, prevTerm, entries, commitIndex: commitIndex() };
        const answer = await this.#call('Replicate', data);
        // The follower's log is shorter or differs. It will ask for what it's missing, and the next heartbeat
        // will show how far it has gotten.
        if (answer.ok !== true) return;
        this.#next = prevIndex + entries.length + 1;
        this.#storedIndex = Math.max(this.#storedIndex, this.#next - 1);
        stored();
      } while (!this.#closed && this.#next <= log.lastIndex);
    } catch (error) {
      if (!(error instanceof NoAnswer)) throw error;
      this.#silent = true;
    } finally {
      this.#sending = false;
    }
  }
  // ANCHOR_END: replicate

  async #call(type: 'Heartbeat' | 'Replicate', data: Heartbeat | Replicate): Promise<FollowerResponse> {
    const { term, peers } = this.#settings;
    if (this.#closed) throw new NoAnswer('this leadership is over');
    const answer = await peers.call(this.follower, type, term, data);
    if (this.#closed) throw new NoAnswer('this leadership is over');
    if (answer.ok === true) this.#heardAt = performance.now();
    this.#silent = false;
    return answer;
  }
}
