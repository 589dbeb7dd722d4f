import { cutsOf, definitionOf } from '../stack/faults/fault.ts';
import type { FaultInForce } from '../stack/faults/in-force.ts';
import type { FaultView } from './model/events.ts';

/** @param services all nodes of the cluster */
export function faultView(fault: FaultInForce, services: readonly string[]): FaultView {
  const { id, at, kind, what } = fault;
  if (fault.kind === 'lose-reply') return { id, at, kind, nodes: [fault.from, fault.to], what };
  const cuts = cutsOf(fault, services);
  return { id, at, kind, nodes: definitionOf(fault).nodes(fault), what, ...(cuts.length > 0 && { cuts }) };
}
