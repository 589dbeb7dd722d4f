import { SIGNS, type SystemTable, shorten, UNKNOWN, type Violation } from '../display.ts';
import { changeWords, type Held, valueText } from '../key-value.ts';
import type { Fields } from '../message.ts';
import {
  type Asker,
  committedWords,
  number,
  type PolledCluster,
  type Probe,
  type Reported,
  reported,
} from '../probe.ts';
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
  /** The last entries that it has applied, oldest first. */
  applied?: AppliedEntry[];
}

interface AppliedEntry {
  index: number;
  /** Empty if it changes no key, like a new leader's first entry. */
  key: string;
  /** Its term and its change, shortened. Equal entries have the same words. */
  words: string;
}

/** What a node has applied, up to an index of its log. */
interface Applied {
  index: number;
  held: Map<string, Held>;
  latest: AppliedEntry[];
}

/** How many applied entries a view has for each node, and how many characters of each. */
const MAX_APPLIED = 20;
const WORDS_LENGTH = 60;

/** A log is read only while it has at most this many unread entries. */
const MAX_UNREAD = 500;

/** How many characters of a key a sentence shows. */
const KEY_LENGTH = 16;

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

  async poll({ nodes, health, asker, mustNotSync }: PolledCluster): Promise<ReplicasView> {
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
      // A node syncs its log before it shows it.
      return mustNotSync ? replica : { ...replica, ...(await this.#read(replica, asker)) };
    });
    return { kind: 'replicas', nodes: await Promise.all(rows) };
  }

  async #read(
    { name, commitIndex, lastLogIndex }: Replica,
    asker: Asker,
  ): Promise<Partial<Pick<Replica, 'held' | 'applied'>>> {
    if (typeof commitIndex !== 'number' || typeof lastLogIndex !== 'number') return {};
    const applied: Applied = this.#applied.get(name) ?? { index: 0, held: new Map(), latest: [] };
    this.#applied.set(name, applied);
    const isCheap = applied.held.size <= FEW_KEYS && lastLogIndex - applied.index <= MAX_UNREAD;
    if (applied.index < commitIndex && isCheap) {
      const log = await asker.ask<Fields[]>(name, `/_log?from=${applied.index + 1}`, 'log');
      const committed = Array.isArray(log) ? log.slice(0, commitIndex - applied.index) : [];
      for (const entry of committed) apply(applied, Object(entry));
    }
    if (applied.index !== commitIndex || applied.held.size > FEW_KEYS) return {};
    return { held: [...applied.held.values()], applied: applied.latest };
  }
}

function apply(applied: Applied, entry: Fields): void {
  const index = ++applied.index;
  put(applied.held, entry, index);
  const key = typeof entry.key === 'string' ? entry.key : '';
  const words = shorten(`${entry.term} ${key && changeWords(entry)}`, WORDS_LENGTH);
  applied.latest = [...applied.latest, { index, key, words }].slice(-MAX_APPLIED);
}

/**
 * All copies apply the same entries, and so have the same values at the same commit index. Committed entries never
 * change, so it doesn't matter when each node answered.
 */
export function divergence({ nodes }: ReplicasView): Violation[] {
  const known = nodes.filter(({ held }) => held);
  const found = known.flatMap((one, at) =>
    known.slice(at + 1).flatMap((other) => [...differentValues(one, other), ...differentEntries(one, other)]),
  );
  const [first] = found;
  return first ? [{ text: first.text, places: found.flatMap(({ places }) => places) }] : [];
}

function differentValues(one: Replica, other: Replica): Violation[] {
  if (one.commitIndex !== other.commitIndex) return [];
  const textAt = ({ held }: Replica, key: string) => valueText(held!.find((each) => each.key === key)?.value);
  const keys = new Set([...one.held!, ...other.held!].map(({ key }) => key));
  const both = `${one.name} and ${other.name} have both committed index ${one.commitIndex}`;
  return [...keys]
    .filter((key) => textAt(one, key) !== textAt(other, key))
    .map((key) => ({
      text: `${both}, but disagree about "${shorten(key, KEY_LENGTH)}."`,
      places: [one, other].map(({ name }) => ({ node: name, at: key })),
    }));
}

function differentEntries(one: Replica, other: Replica): Violation[] {
  return (one.applied ?? []).flatMap((entry) => {
    const rival = other.applied?.find(({ index }) => index === entry.index);
    if (!rival || rival.words === entry.words) return [];
    return {
      text: `${one.name} and ${other.name} have committed different entries at index ${entry.index}.`,
      places: [
        { node: one.name, at: entry.key },
        { node: other.name, at: rival.key },
      ],
    };
  });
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

/** A committed entry is on a majority of the nodes. So a copy has them all if a majority has no later entry. */
function stalenessWords({ commitIndex }: Replica, nodes: readonly Replica[]): string {
  if (typeof commitIndex !== 'number') return UNKNOWN;
  const all = nodes.flatMap((node) => (typeof node.commitIndex === 'number' ? node.commitIndex : []));
  const behind = Math.max(...all) - commitIndex;
  if (behind > 0) return `${behind} behind`;
  const withNoMore = nodes.filter(
    ({ lastLogIndex }) => typeof lastLogIndex === 'number' && lastLogIndex <= commitIndex,
  );
  return withNoMore.length > nodes.length / 2 ? 'up to date' : 'may be stale';
}

function silenceWords({ role, silentMs }: Replica): string {
  if (role === 'leader') return '';
  if (silentMs === undefined) return UNKNOWN;
  return silentMs === null ? 'not yet' : `${(silentMs / 1000).toFixed(1)} s ago`;
}
