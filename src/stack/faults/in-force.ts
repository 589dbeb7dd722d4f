/** The ledger has every fault that hasn't been undone. This file tells which of them still have an effect. */
import type { ArmedInterceptor } from '../proxy/protocol.ts';
import type { NodeState } from '../runtime.ts';
import { definitionOf, type Fault } from './fault.ts';
import type { InjectedFault } from './ledger.ts';

/** A reply that's going to get lost. It isn't in the ledger, because only the proxy knows when it's over. */
interface LostReply extends Pick<InjectedFault, 'id' | 'at' | 'what'> {
  kind: 'lose-reply';
  from: string;
  to: string;
}

export type FaultInForce = InjectedFault | LostReply;

/** Whether a node has a process, even if that's paused. */
export function isAlive(state: NodeState | undefined): boolean {
  return state?.status === 'running' || state?.status === 'paused';
}

/** Whether a fault only overrides earlier ones, as `loss 0%` does. */
export function isHarmless(fault: Fault): boolean {
  if (fault.kind === 'slow') return fault.share === 1;
  if (fault.kind === 'loss') return fault.share === 0;
  return fault.kind === 'delay' && fault.ms === 0;
}

/**
 * The faults that still have an effect. If newer ones override a fault on some of its links, its `what` names those.
 * @param ledger oldest first
 */
export function stillApplying(
  ledger: readonly InjectedFault[],
  nodes: readonly string[],
  states: Readonly<Record<string, NodeState>>,
): InjectedFault[] {
  return ledger.flatMap((fault, index) => {
    if (isHarmless(fault) || !matchesState(fault, states)) return [];
    const newer = ledger.slice(index + 1).filter(({ kind }) => kind === fault.kind);
    const taken = newer.flatMap((other) => targetsOf(other, nodes));
    const targets = targetsOf(fault, nodes);
    const overridden = targets.filter((target) => taken.includes(target));
    if (overridden.length === 0) return fault;
    if (overridden.length === targets.length) return [];
    return { ...fault, what: `${fault.what} (except ${overridden.join(', and ')})` };
  });
}

/** The replies that `dsc chaos lose-reply` is still waiting for. */
export function lostReplies(armed: readonly ArmedInterceptor[]): LostReply[] {
  return armed.flatMap(({ id, interceptor: { from: caller, to: callee, path = '/', injectedAt } }) => {
    if (injectedAt === undefined) return [];
    const request = path === '/' ? '' : ` for ${path}`;
    const what = `the next reply from ${callee} to ${caller}${request} set to get lost`;
    return { kind: 'lose-reply', id: `interceptor-${id}`, at: injectedAt, what, from: callee, to: caller };
  });
}

function matchesState(fault: Fault, states: Readonly<Record<string, NodeState>>): boolean {
  if (fault.kind === 'kill') return !isAlive(states[fault.node]);
  if (fault.kind === 'pause') return states[fault.node]?.status === 'paused';
  return fault.kind !== 'slow' || isAlive(states[fault.node]);
}

/** Where a fault overrides older ones of its kind: `node2`, or `between node1 and node2`. Cuts only add up. */
function targetsOf(fault: Fault, nodes: readonly string[]): string[] {
  const definition = definitionOf(fault);
  if (!('rules' in definition)) return definition.nodes(fault);
  // Losses and delays apply in both directions, so one of the two stands for the link.
  const links = definition.rules(fault, nodes).filter(({ from, to, cut }) => !cut && from < to);
  return links.map(({ from, to }) => `between ${from} and ${to}`);
}
