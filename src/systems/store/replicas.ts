import {
  type Claim,
  type CommittedEntry,
  commitClaim,
  committedEntry,
  hashOf,
  logEndClaims,
} from '../claims.ts';
import { SIGNS, type SystemTable, UNKNOWN, type Violation } from '../display.ts';
import { changeWords, type Held } from '../key-value.ts';
import type { Fields } from '../message.ts';
import { committedWords, number, type PolledCluster, type Probe, type Reported, reported } from '../probe.ts';
import { logIn } from '../replicated-log.ts';
import { FEW_KEYS, put, valuesColumn, type WithValues } from './values.ts';

/** Sessions 4 and 5: the leader, and how far behind each copy is. */
export interface ReplicasView {
  kind: 'replicas';
  nodes: Replica[];
}

/** What a node says about itself. Whatever it hasn't said is absent. Its values are those of its committed entries. */
interface Replica extends WithValues {
  role?: string;
  lastLogIndex?: Reported;
  commitIndex?: Reported;
  /** ms since it heard from the leader; null if it never did. */
  silentMs?: number | null;
  /** Its last committed entries, oldest first. If an earlier one differs from another node's, that one comes first. */
  applied?: AppliedEntry[];
  /** A hash of all its committed entries. Absent unless all have been read. */
  hash?: number;
}

interface AppliedEntry extends CommittedEntry {
  /** Empty if it changes no key, like a new leader's first entry. */
  key: string;
}

/** What a node has applied, up to an index of its log. */
interface Applied {
  index: number;
  /** By index, oldest first. */
  entries: Map<number, AppliedEntry>;
  /** The first one that differs from another node's. */
  disputed?: AppliedEntry;
  /** Absent once entries were skipped. */
  all?: { hash: number; held: Map<string, Held> | undefined };
}

/** How many applied entries a view has for each node, and how many entries and keys the probe keeps. */
const MAX_APPLIED = 20;
const MAX_KEPT = 1_000;

/** If a log has more unread entries, only the last ones are read. */
const MAX_UNREAD = 500;

/**
 * How far along each copy is, mostly from /health. From session 5 on, also how long ago it heard from the
 * leader.
 */
export class ReplicasProbe implements Probe<ReplicasView> {
  readonly askGivenCodeOnly = true;
  readonly #reportsLag: boolean;
  /** By node. A node applies each entry once, so each is read once. */
  readonly #applied = new Map<string, Applied>();

  /** @param reportsLag whether the nodes support `GET /_lag` */
  constructor(reportsLag: boolean) {
    this.#reportsLag = reportsLag;
  }

  async poll(cluster: PolledCluster): Promise<ReplicasView> {
    const { nodes, health, asker } = cluster;
    const rows = nodes.map(async ({ name, role, responds }) => {
      const { lastLogIndex, commitIndex } = health.get(name) ?? {};
      const lag =
        responds && this.#reportsLag ? await asker.ask<{ silentMs?: unknown }>(name, '/_lag') : undefined;
      const replica: Replica = {
        name,
        ...(role !== undefined && { role }),
        ...reported('lastLogIndex', lastLogIndex),
        ...reported('commitIndex', commitIndex),
        ...(lag?.silentMs === null ? { silentMs: null } : number('silentMs', lag?.silentMs)),
        held: undefined,
      };
      await this.#read(replica, cluster);
      return replica;
    });
    const replicas = await Promise.all(rows);
    return { kind: 'replicas', nodes: replicas.map((replica) => ({ ...replica, ...this.#known(replica) })) };
  }

  /** Reads the entries that a node has committed since the last poll. */
  async #read({ name, commitIndex }: Replica, { asker, health, journal }: PolledCluster): Promise<void> {
    if (typeof commitIndex !== 'number') return;
    const applied = this.#applied.get(name) ?? {
      index: 0,
      entries: new Map(),
      all: { hash: 0, held: new Map() },
    };
    this.#applied.set(name, applied);
    if (commitIndex - applied.index > MAX_UNREAD) {
      applied.index = Math.floor(commitIndex) - MAX_APPLIED;
      delete applied.all;
    }
    if (applied.index >= commitIndex) return;
    // A node syncs its log before it shows it.
    const log = journal
      ? certainPartOf(await journal(name), health.get(name)?.term).slice(applied.index)
      : await asker.ask<Fields[]>(name, `/_log?from=${applied.index + 1}`, 'log');
    const committed = Array.isArray(log) ? log.slice(0, commitIndex - applied.index) : [];
    for (const entry of committed) this.#apply(applied, Object(entry));
  }

  #apply(applied: Applied, fields: Fields): void {
    const index = ++applied.index;
    const key = typeof fields.key === 'string' ? fields.key : '';
    const entry = { ...committedEntry(index, fields.term, key ? changeWords(fields) : undefined), key };
    for (const other of this.#applied.values()) {
      const rival = other.entries.get(index);
      if (!rival || rival.hash === entry.hash) continue;
      other.disputed ??= rival;
      applied.disputed ??= entry;
    }
    applied.entries.set(index, entry);
    const [oldest] = applied.entries.keys();
    if (applied.entries.size > MAX_KEPT) applied.entries.delete(oldest!);
    const { all } = applied;
    if (!all) return;
    all.hash = hashOf(`${all.hash} ${entry.hash}`);
    if (all.held) put(all.held, fields, index);
    if (all.held && all.held.size > MAX_KEPT) all.held = undefined;
  }

  #known({ name, commitIndex }: Replica): Partial<Replica> {
    const applied = this.#applied.get(name);
    if (!applied || applied.index !== commitIndex) return {};
    const { entries, disputed, all } = applied;
    const latest = [...entries.values()].slice(-MAX_APPLIED);
    return {
      applied: disputed && !latest.includes(disputed) ? [disputed, ...latest] : latest,
      held: all?.held && all.held.size <= FEW_KEYS ? [...all.held.values()] : undefined,
      ...(all && { hash: all.hash }),
    };
  }
}

/**
 * The part of the log on a node's disk that the node certainly has in memory, too. It might have replaced other entries
 * a moment ago, but never a committed one, or one up to an entry of its current term.
 */
function certainPartOf(journal: readonly Fields[], term: unknown): Fields[] {
  const log = logIn(journal);
  // A program of the learner's own can have another format.
  if (log.some((entry, at) => entry.index !== at + 1)) return [];
  const committed = journal.findLast((record) => 'commitIndex' in record)?.commitIndex ?? 0;
  return log.slice(0, Math.max(committed, log.findLastIndex((entry) => entry.term === term) + 1));
}

/** Committed entries never change, so it doesn't matter when each was read. */
export function commitClaims({ nodes }: ReplicasView): Claim[] {
  const entries = nodes.flatMap(({ name, applied = [] }) =>
    applied.map((entry) => commitClaim(entry, { node: name, at: entry.key })),
  );
  return [...entries, ...nodes.flatMap(logEndClaims)];
}

/** How far along each copy is, and what a read from it can miss. The list of nodes already has their roles. */
export function replicasTable({ nodes }: ReplicasView, violations: readonly Violation[]): SystemTable {
  // In session 4, no node says that.
  const showsSilence = nodes.some(({ silentMs }) => silentMs !== undefined);
  const values = valuesColumn('Committed values', nodes, violations);
  const hasDiverged = ({ name }: Replica) =>
    violations.some(({ places }) => places.some(({ node, at }) => node === name && at !== undefined));
  const rows = nodes.map((node, at) => [
    node.name,
    committedWords(node),
    hasDiverged(node) ? `${SIGNS.violation} diverged` : stalenessWords(node, nodes),
    ...(showsSilence ? [silenceWords(node)] : []),
    values.lists[at]!,
  ]);
  return {
    title: 'The replicas',
    heads: ['Node', 'Committed', 'Its copy', ...(showsSilence ? ['Heard leader'] : []), values.head],
    rows,
  };
}

/**
 * A committed entry is on a majority of the nodes, so a copy has reached the last one if a majority has no later entry.
 * It's up to date if it was also compared with the other copies at that index.
 */
function stalenessWords({ commitIndex, hash }: Replica, nodes: readonly Replica[]): string {
  if (typeof commitIndex !== 'number') return UNKNOWN;
  const all = nodes.flatMap((node) => (typeof node.commitIndex === 'number' ? node.commitIndex : []));
  const behind = Math.max(...all) - commitIndex;
  if (behind > 0) return `${behind} behind`;
  const withNoMore = nodes.filter(
    ({ lastLogIndex }) => typeof lastLogIndex === 'number' && lastLogIndex <= commitIndex,
  );
  if (withNoMore.length <= nodes.length / 2) return 'may be stale';
  const hashes = nodes.filter((node) => node.commitIndex === commitIndex).flatMap((node) => node.hash ?? []);
  const isSame = hashes.length >= Math.min(2, nodes.length) && hashes.every((each) => each === hash);
  return isSame ? 'up to date' : `at index ${commitIndex}`;
}

function silenceWords({ role, silentMs }: Replica): string {
  if (role === 'leader') return '';
  if (silentMs === undefined) return UNKNOWN;
  return silentMs === null ? 'not yet' : `${(silentMs / 1000).toFixed(1)} s ago`;
}
