import { type SystemTable, UNKNOWN } from '../display.ts';
import type { Held } from '../key-value.ts';
import type { Fields } from '../message.ts';
import { type Asker, committedWords, number, type PolledCluster, type Probe } from '../probe.ts';
import { FEW_KEYS, put, valuesColumn, type WithValues } from './values.ts';

/** Sessions 4 and 5: the leader, and how far behind each copy is. */
export interface ReplicasView {
  kind: 'replicas';
  nodes: Replica[];
}

/** What a node says about itself. Whatever it hasn't said is absent. Its values are those of its committed entries. */
interface Replica extends WithValues {
  name: string;
  role?: string;
  lastLogIndex?: number;
  commitIndex?: number;
  /** ms since it heard from the leader; null if it never did. */
  silentMs?: number | null;
}

/** A log is read only while it has at most this many unread entries. */
const MAX_UNREAD = 500;

/**
 * How far along each copy is, mostly from /health. From session 5 on, also how long ago it heard from the
 * leader.
 */
export class ReplicasProbe implements Probe<ReplicasView> {
  readonly askGivenCodeOnly = true;
  readonly #reportsLag: boolean;
  /** Each node's values, up to an index of its log. Committed entries don't change, so each is read once. */
  readonly #applied = new Map<string, { index: number; held: Map<string, Held> }>();

  /** @param reportsLag whether the nodes support `GET /_lag` */
  constructor(reportsLag: boolean) {
    this.#reportsLag = reportsLag;
  }

  async poll({ nodes, health, asker, mustNotSync }: PolledCluster): Promise<ReplicasView> {
    const rows = nodes.map(async ({ name, role, responds }) => {
      const { lastLogIndex, commitIndex } = health.get(name) ?? {};
      const lag =
        responds && this.#reportsLag ? await asker.ask<{ silentMs?: unknown }>(name, '/_lag') : undefined;
      const replica: Replica = {
        name,
        ...(role !== undefined && { role }),
        ...number('lastLogIndex', lastLogIndex),
        ...number('commitIndex', commitIndex),
        ...(lag?.silentMs === null ? { silentMs: null } : number('silentMs', lag?.silentMs)),
        held: undefined,
      };
      // A node syncs its log before it shows it.
      if (!mustNotSync) replica.held = await this.#values(replica, asker);
      return replica;
    });
    return { kind: 'replicas', nodes: await Promise.all(rows) };
  }

  async #values({ name, commitIndex, lastLogIndex }: Replica, asker: Asker): Promise<Held[] | undefined> {
    if (commitIndex === undefined || lastLogIndex === undefined) return undefined;
    const applied = this.#applied.get(name) ?? { index: 0, held: new Map<string, Held>() };
    this.#applied.set(name, applied);
    const isCheap = applied.held.size <= FEW_KEYS && lastLogIndex - applied.index <= MAX_UNREAD;
    if (applied.index < commitIndex && isCheap) {
      const log = await asker.ask<Fields[]>(name, `/_log?from=${applied.index + 1}`, 'log');
      const committed = Array.isArray(log) ? log.slice(0, commitIndex - applied.index) : [];
      for (const entry of committed) put(applied.held, Object(entry), ++applied.index);
    }
    return applied.index === commitIndex && applied.held.size <= FEW_KEYS
      ? [...applied.held.values()]
      : undefined;
  }
}

/** How far along each copy is, and what a read from it can miss. The list of nodes already has their roles. */
export function replicasTable({ nodes }: ReplicasView): SystemTable {
  // In session 4, no node says that.
  const showsSilence = nodes.some(({ silentMs }) => silentMs !== undefined);
  const values = valuesColumn('Committed values', nodes);
  const rows = nodes.map((node, at) => [
    node.name,
    committedWords(node),
    stalenessWords(node, nodes),
    ...(showsSilence ? [silenceWords(node)] : []),
    values.lists[at]!,
  ]);
  return {
    title: 'The replicas',
    heads: ['Node', 'Committed', 'Its copy', ...(showsSilence ? ['Heard leader'] : []), values.head],
    rows,
  };
}

/** A committed entry is on a majority of the nodes. So a copy has them all if a majority has no later entry. */
function stalenessWords({ commitIndex }: Replica, nodes: readonly Replica[]): string {
  if (commitIndex === undefined) return UNKNOWN;
  const behind = Math.max(...nodes.flatMap((node) => node.commitIndex ?? [])) - commitIndex;
  if (behind > 0) return `${behind} behind`;
  const withNoMore = nodes.filter(
    ({ lastLogIndex }) => lastLogIndex !== undefined && lastLogIndex <= commitIndex,
  );
  return withNoMore.length > nodes.length / 2 ? 'up to date' : 'may be stale';
}

function silenceWords({ role, silentMs }: Replica): string {
  if (role === 'leader') return '';
  if (silentMs === undefined) return UNKNOWN;
  return silentMs === null ? 'not yet' : `${(silentMs / 1000).toFixed(1)} s ago`;
}
