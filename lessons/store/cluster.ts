import type { CheckContext } from '../../src/verify/authoring.ts';
import { LogCluster } from '../shared/cluster.ts';
import type { Position } from '../shared/position.ts';
import { NODES } from './nodes.ts';

/** An entry of a node's replication log. */
export interface LogEntry extends Position {
  key: string | null;
  value: unknown;
  deleted?: boolean;
}

/** The nodes of the store, which replicate one log and elect its leader. */
export class StoreCluster extends LogCluster<LogEntry> {
  constructor(context: CheckContext, nodes: readonly string[] = NODES) {
    super(context, nodes, { log: '/_log', message: '/_rpc' });
  }
}
