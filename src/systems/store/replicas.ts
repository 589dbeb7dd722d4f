import type { SystemTable } from '../display.ts';
import type { Held } from '../key-value.ts';
import { number, type PolledCluster, type Probe } from '../probe.ts';

/** Sessions 4 and 5: the leader, and how far behind each copy is. */
export interface ReplicasView {
  kind: 'replicas';
  nodes: {
    name: string;
    role?: string;
    term?: number;
    lastLogIndex?: number;
    commitIndex?: number;
    /** How many committed entries a read from this copy might miss, as far as is known. */
    behind?: number;
    /** ms since it heard from the leader; null if it never did, absent if it doesn't say. */
    silentMs?: number | null;
    /** The values that it has applied. Only known in a simulation. */
    held?: Held[];
  }[];
}

/**
 * How far along each copy is, mostly from /health. From session 5 on, also how long ago it heard from the
 * leader.
 */
export class ReplicasProbe implements Probe<ReplicasView> {
  readonly askGivenCodeOnly = true;
  readonly #reportsLag: boolean;

  /** @param reportsLag whether the nodes support `GET /_lag` */
  constructor(reportsLag: boolean) {
    this.#reportsLag = reportsLag;
  }

  async poll({ nodes, health, asker }: PolledCluster): Promise<ReplicasView> {
    const committed = nodes.map(({ name }) => health.get(name)?.commitIndex);
    const most = Math.max(0, ...committed.filter((index) => typeof index === 'number'));
    const rows = nodes.map(async ({ name, role, term, responds }) => {
      const { lastLogIndex, commitIndex } = health.get(name) ?? {};
      const lag =
        responds && this.#reportsLag ? await asker.ask<{ silentMs?: unknown }>(name, '/_lag') : undefined;
      return {
        name,
        ...(role !== undefined && { role }),
        ...number('term', term),
        ...number('lastLogIndex', lastLogIndex),
        ...number('commitIndex', commitIndex),
        ...number('behind', typeof commitIndex === 'number' ? most - commitIndex : undefined),
        ...(lag?.silentMs === null ? { silentMs: null } : number('silentMs', lag?.silentMs)),
      };
    });
    return { kind: 'replicas', nodes: await Promise.all(rows) };
  }
}

/** How far along each copy is, and what a read from it can miss. The list of nodes already has their roles. */
export function replicasTable({ nodes }: ReplicasView): SystemTable {
  // In session 4, no node says that.
  const showsSilence = nodes.some(({ silentMs }) => silentMs !== undefined);
  const rows = nodes.map(({ name, role, lastLogIndex, commitIndex, behind, silentMs }) => {
    const stale = behind === 0 ? 'up to date' : behind && `may miss ${behind}`;
    const heard = typeof silentMs === 'number' && role !== 'leader';
    const committed = commitIndex === undefined ? undefined : `${commitIndex}/${lastLogIndex ?? '?'}`;
    const silence = heard ? `${(silentMs / 1000).toFixed(1)} s ago` : undefined;
    return [name, committed, stale, ...(showsSilence ? [silence] : [])];
  });
  return {
    title: 'The replicas',
    heads: ['Node', 'Committed', 'A local read', ...(showsSilence ? ['Heard from leader'] : [])],
    rows,
  };
}
