import { systemNamed } from '../../systems/systems.ts';
import type { Cluster, FaultView } from './events.ts';
import type { NodeView } from './node-view.ts';

/**
 * A node's symbol, which is the same in the book, the panel, and the terminal. `book/look/dsc.css` has the
 * shapes (`.role`).
 */
export interface NodeSign {
  /** What the node says it is. A node without a role looks like a follower. */
  role: 'leader' | 'candidate' | 'follower' | 'dead';
  /** Whether the others can't reach it, because it's isolated, paused, or silent. */
  cut: boolean;
}

/** @param faults the faults in force */
export function signOf({ name, status, responds, role }: NodeView, faults: readonly FaultView[]): NodeSign {
  if (isDead(status)) return { role: 'dead', cut: false };
  return {
    role: role === 'leader' || role === 'candidate' ? role : 'follower',
    cut: status === 'paused' || !responds || isIsolated(name, faults),
  };
}

export function isIsolated(name: string, faults: readonly FaultView[]): boolean {
  return faults.some(({ kind, nodes }) => kind === 'isolate' && nodes[0] === name);
}

/** Whether a wire belongs between two nodes. */
export function areWired(one: NodeView, other: NodeView, cluster: Cluster | null | undefined): boolean {
  return cluster ? systemNamed(cluster.system).talks(one.name, other.name, cluster.session) : false;
}

/** Whether messages between two nodes can't pass, because one of them is dead, or because of a fault. */
export function isBroken(one: NodeView, other: NodeView, faults: readonly FaultView[]): boolean {
  const isBetween = (link: readonly string[]) => link.includes(one.name) && link.includes(other.name);
  return isDead(one.status) || isDead(other.status) || faults.some(({ cuts }) => cuts?.some(isBetween));
}

function isDead(status: NodeView['status']): boolean {
  return status === 'exited' || status === 'absent';
}
