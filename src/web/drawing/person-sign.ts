import type { FaultView } from '../../observe/model/events.ts';
import { isIsolated } from '../../observe/model/node-sign.ts';

/** What has been done to a person's program. It isn't a node, so the model doesn't know its status. */
export interface PersonSign {
  isPaused: boolean;
  /** Whether nothing that it sends gets anywhere. */
  isCut: boolean;
}

/** @param faults the faults in force */
export function personSign(name: string, faults: readonly FaultView[]): PersonSign {
  const isPaused = faults.some(({ kind, nodes }) => kind === 'pause' && nodes[0] === name);
  return { isPaused, isCut: isPaused || isIsolated(name, faults) };
}
