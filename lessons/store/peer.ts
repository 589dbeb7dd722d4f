import type { Trial } from '../../src/verify/authoring.ts';
import { type Appended, type AppendOptions, Peer, SUBJECT } from '../shared/peer.ts';
import type { Position } from '../shared/position.ts';
import { type LogEntry, StoreCluster } from './cluster.ts';

/** A peer that speaks the protocol of session 4. */
export class StorePeer extends Peer<LogEntry> {
  static async meet(trial: Trial): Promise<StorePeer> {
    const cluster = new StoreCluster(trial);
    const health = await trial.node(SUBJECT).call('GET', '/health');
    const last = (await cluster.log(SUBJECT)).at(-1);
    const end = { index: last?.index ?? 0, term: last?.term ?? 0 };
    return new StorePeer(trial, cluster, Number(health.body?.term) + 1, end);
  }

  async append(
    prev: Position,
    entries: readonly LogEntry[],
    { term = this.term, from = 'node2', leaderCommit = 0 }: AppendOptions = {},
  ): Promise<Appended> {
    const data = { prevIndex: prev.index, prevTerm: prev.term, entries, commitIndex: leaderCommit };
    const response = await this.cluster.send({ type: 'Replicate', term, from, to: SUBJECT, data });
    return { success: response.data.ok === true, term: response.term };
  }

  /** Sends a heartbeat from the leader of a term. */
  async heartbeat(
    term: number,
    { from = 'node2', commitIndex = 0, lastLogIndex = this.end.index } = {},
  ): Promise<Appended> {
    const data = { leader: from, commitIndex, lastLogIndex: Math.max(lastLogIndex, commitIndex) };
    const response = await this.cluster.send({ type: 'Heartbeat', term, from, to: SUBJECT, data });
    return { success: response.data.ok === true, term: response.term };
  }

  protected entry({ index, term }: Position, key: string): LogEntry {
    return { index, term, key, value: index, deleted: false };
  }
}
