import type { CheckContext } from '../../src/verify/authoring.ts';
import { type Appended, type AppendOptions, NODE_UNDER_TEST, Peer } from '../shared/peer.ts';
import type { Position } from '../shared/position.ts';
import { type LogEntry, StoreCluster } from './cluster.ts';

/** How many terms to skip, so that node1 can't get there by itself while the message is on its way. */
const AHEAD = 100;

/** A peer that speaks the protocol of session 4. */
export class StorePeer extends Peer<LogEntry> {
  static async meet(context: CheckContext): Promise<StorePeer> {
    const cluster = new StoreCluster(context);
    const health = await context.node(NODE_UNDER_TEST).call('GET', '/health');
    const last = (await cluster.log(NODE_UNDER_TEST)).at(-1);
    const end = { index: last?.index ?? 0, term: last?.term ?? 0 };
    return new StorePeer(context, cluster, Number(health.body?.term) + 1, end);
  }

  async append(
    prev: Position,
    entries: readonly LogEntry[],
    { term = this.term, from = 'node2', leaderCommit = 0 }: AppendOptions = {},
  ): Promise<Appended> {
    const data = { prevIndex: prev.index, prevTerm: prev.term, entries, commitIndex: leaderCommit };
    const response = await this.cluster.send({ type: 'Replicate', term, from, to: NODE_UNDER_TEST, data });
    return { success: response.data.ok === true, term: response.term };
  }

  /** Sends a heartbeat from the leader of a term. */
  async heartbeat(
    term: number,
    { from = 'node2', commitIndex = 0, lastLogIndex = this.end.index } = {},
  ): Promise<Appended> {
    const data = { leader: from, commitIndex, lastLogIndex: Math.max(lastLogIndex, commitIndex) };
    const response = await this.cluster.send({ type: 'Heartbeat', term, from, to: NODE_UNDER_TEST, data });
    return { success: response.data.ok === true, term: response.term };
  }

  /**
   * Sends one entry from the leader of a later term, and says that it's committed. node1 must accept it.
   * @returns that entry
   */
  async overrule(prev: Position, from: string): Promise<LogEntry> {
    const health = await this.context.node(NODE_UNDER_TEST).call('GET', '/health');
    const term = Number(health.body?.term) + AHEAD;
    const [entry] = this.entries(prev.index, [term], this.context.unique('other'));
    const options = { term, from, leaderCommit: entry.index };
    await this.expectAccepted(`entry ${entry.index} from the leader of term ${term}`, prev, [entry], options);
    return entry;
  }

  protected override describe({ success, term }: Appended): string {
    return JSON.stringify({ ok: success, term });
  }

  protected entry({ index, term }: Position, key: string): LogEntry {
    return { index, term, key, value: index, deleted: false };
  }
}
