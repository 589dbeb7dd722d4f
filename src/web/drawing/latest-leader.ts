import type { NodeView } from '../../observe/model/node-view.ts';

/** Of the running nodes that say that they lead, the one with the latest term. */
export function latestLeader(nodes: readonly NodeView[]): NodeView | undefined {
  return nodes
    .filter(({ role, status }) => role === 'leader' && status === 'running')
    .toSorted((one, other) => (other.term ?? 0) - (one.term ?? 0))[0];
}
