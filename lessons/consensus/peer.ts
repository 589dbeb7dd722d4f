import type { CheckContext } from '../../src/verify/authoring.ts';
import { type AppendOptions, NODE_UNDER_TEST, Peer } from '../shared/peer.ts';
import type { Position } from '../shared/position.ts';
import { RaftCluster } from './cluster.ts';
import type { AppendResult, LogEntry, Status } from './messages.ts';

/** How many terms to skip, so that node1 can't get there by itself while the message is on its way. */
const AHEAD = 5;
const MAX_TRIES = 10;

/** A peer that speaks Raft. */
export class RaftPeer extends Peer<LogEntry, AppendResult & { term: number }> {
  readonly #cluster: RaftCluster;
  /** node1's commitIndex when this peer first contacted it. */
  readonly commitIndex: number;

  private constructor(context: CheckContext, cluster: RaftCluster, status: Status) {
    const { currentTerm, lastLogIndex, lastLogTerm, commitIndex } = status;
    const end = { index: lastLogIndex, term: lastLogTerm };
    super(context, cluster, Math.max(currentTerm, lastLogTerm) + 1, end);
    this.#cluster = cluster;
    this.commitIndex = commitIndex;
  }

  static async meet(context: CheckContext): Promise<RaftPeer> {
    const cluster = new RaftCluster(context);
    return new RaftPeer(context, cluster, await cluster.status(NODE_UNDER_TEST));
  }

  /**
   * Sends a message from a leader or candidate in a later term than node1's, which node1 has to accept. But
   * if node1 is running for leader, it may have reached an even later term when the message arrives. Then
   * it's right to refuse, and the message is sent again in a later term.
   *
   * @param send sends the message in the given term; it may be called several times
   * @returns the response, and the term in which the message was sent
   */
  async inLaterTerm<Reply extends { term: number }>(send: (term: number) => Promise<Reply>): Promise<Reply> {
    for (let tries = 1; ; tries++) {
      const term = (await this.status()).currentTerm + AHEAD;
      const response = await send(term);
      if (response.term <= term || tries === MAX_TRIES) return { ...response, term };
    }
  }

  /** AppendEntries from the leader of a term; a heartbeat if there are no entries. */
  async append(
    prev: Position,
    entries: readonly LogEntry[],
    { term = this.term, from = 'node2', leaderCommit = 0 }: AppendOptions = {},
  ): Promise<AppendResult & { term: number }> {
    const data = { prevLogIndex: prev.index, prevLogTerm: prev.term, entries, leaderCommit };
    const message = { type: 'AppendEntries', term, from, to: NODE_UNDER_TEST, data };
    const response = await this.cluster.send<AppendResult>(message);
    return { ...response.data, success: response.data.success === true, term: response.term };
  }

  /**
   * Sends entries from the leader of a later term, which node1 must accept.
   *
   * @param what names the entries: "its first entry"
   * @param entries may depend on that term
   * @returns the leader's term
   */
  async overrule(
    what: string,
    prev: Position,
    entries: (term: number) => readonly LogEntry[],
    options: Omit<AppendOptions, 'term'> = {},
  ): Promise<number> {
    const { success, term } = await this.inLaterTerm((later) =>
      this.append(prev, entries(later), { ...options, term: later }),
    );
    this.context.expectEqual(success, true, `"success" in the response of ${NODE_UNDER_TEST} to ${what}`);
    return term;
  }

  status(): Promise<Status> {
    return this.#cluster.status(NODE_UNDER_TEST);
  }

  protected entry({ index, term }: Position, key: string): LogEntry {
    return { index, term, command: { op: 'put', key, value: index } };
  }
}
