import type { Forwarder } from '../../shared/forwarder.ts';
import type { KeyValues } from './key-values.ts';
import type { NodeState } from './node-state.ts';
import type { ReplicationProtocol } from './protocol.ts';

/** What the client API needs from its node. */
export interface Store {
  state: NodeState;
  keyValues: KeyValues;
  forwarder: Forwarder;
  protocol: ReplicationProtocol;
}
