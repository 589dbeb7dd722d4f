import type { Journal, Remembered } from './journal.ts';
import { KeyValues } from './key-values.ts';
import { NodeState } from './node-state.ts';
import { ReplicationLog } from './replication-log.ts';

/** A node's copy of the data: its term and vote, its log, and its keys and values. They share one journal. */
export class Replica {
  readonly state: NodeState;
  readonly log: ReplicationLog;
  readonly keyValues: KeyValues;

  /** @param remembered the state from the journal */
  constructor(nodeId: string, journal: Journal, remembered: Remembered) {
    this.state = new NodeState(nodeId, journal, remembered);
    this.log = new ReplicationLog(journal, remembered.entries);
    this.keyValues = new KeyValues(this.log, journal);
    this.keyValues.commit(Math.min(remembered.commitIndex, this.log.lastIndex));
  }
}
