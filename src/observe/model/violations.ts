import type { Violation } from '../../systems/display.ts';
import { systemNamed } from '../../systems/systems.ts';
import type { ClusterModel } from './cluster-model.ts';

/** The rules that the nodes' latest answers prove to be broken. Every screen asks this function. */
export function violationsIn({
  cluster,
  nodes,
  view,
}: Pick<ClusterModel, 'cluster' | 'nodes' | 'view'>): Violation[] {
  return cluster ? systemNamed(cluster.system).violations(view, nodes) : [];
}
