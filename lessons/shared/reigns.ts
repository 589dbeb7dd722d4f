import type { Evidence, Finding, NodeChange } from '../../src/verify/authoring.ts';

/** A time during which a node considered itself the leader. */
export interface Reign {
  node: string;
  term: number;
  /** Epoch ms. */
  from: number;
  /** Undefined if the node still considers itself the leader. */
  to: number | undefined;
}

/** Lists the reigns of all nodes, oldest first, according to the nodes themselves. */
export function reignsIn(changes: readonly NodeChange[]): Reign[] {
  return changes.flatMap(({ node, at, state, term }, index) => {
    if (state !== 'leader' || term === undefined) return [];
    const next = changes.slice(index + 1).find((change) => change.node === node);
    return { node, term, from: at, to: next?.at };
  });
}

/** Finds two nodes that both considered themselves the leader for a while, in different terms. */
export async function findTwoLeaders(evidence: Evidence): Promise<Finding> {
  const reigns = reignsIn(await evidence.changes()).sort((a, b) => a.term - b.term);
  for (const [index, young] of reigns.entries()) {
    const old = reigns
      .slice(0, index)
      .find(({ node, to = Date.now() }) => node !== young.node && to > young.from);
    if (!old) continue;
    if (old.to === undefined) {
      return { missing: `${old.node} doesn't know yet that ${young.node} leads.`, next: 'dsc chaos heal' };
    }
    return {
      seen: [
        `${young.node} was elected in term ${young.term}. ${old.node}, the leader of term ${old.term}, found out ${seconds(old.to - young.from)} later.`,
      ],
    };
  }
  const leader = reigns.at(-1);
  if (leader?.to !== undefined || !leader) return { missing: 'nobody leads.', next: 'dsc status' };
  const isBroken = evidence.nodes.some(
    ({ name, state }) => name === leader.node && state.status === 'paused',
  );
  return {
    missing: 'there was only one leader at a time.',
    next: isBroken
      ? 'Give the others a second to notice.'
      : `dsc chaos pause ${leader.node}, wait three seconds, and then dsc chaos resume ${leader.node}`,
  };
}

export function seconds(ms: number): string {
  return ms < 1000 ? `${Math.round(ms)} ms` : `${(ms / 1000).toFixed(1)} s`;
}
