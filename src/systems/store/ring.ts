import { type KeyRing, type RingPoint, type SystemTable, UNKNOWN } from '../display.ts';
import type { Held } from '../key-value.ts';
import type { Fields } from '../message.ts';
import { type NodeState, number, type PolledCluster, type Probe } from '../probe.ts';
import { FEW_KEYS, put, valuesColumn, type WithValues } from './values.ts';

/** Session 3: the ring, and what each node stores. */
export interface RingView {
  kind: 'ring';
  /** Whether the nodes that respond have the same ring, different ones, or none, because its code isn't written. */
  rings: 'same' | 'different' | 'unwritten';
  /** The first responding node's ring, clockwise. Empty if it's unknown. */
  points: RingPoint[];
  nodes: RingNode[];
}

/** What a node says about itself. Whatever it hasn't said is absent. */
export interface RingNode extends WithValues {
  /** `cp` or `ap`. */
  mode?: string;
  /** How many owners each key has. */
  replicas?: number;
  /** The part of the ring for which it's the first owner, 0 to 1. */
  share?: number;
  /** How many keys it stores. */
  keys?: number;
}

/** Hashes are 32-bit numbers. */
const WHOLE = 2 ** 32;

interface Ring {
  replicas?: number;
  points?: { hash?: number; node?: string }[];
}

/** Each node's ring and keys. */
export class RingProbe implements Probe<RingView> {
  readonly askGivenCodeOnly = false;

  async poll(cluster: PolledCluster): Promise<RingView> {
    const { nodes, asker } = cluster;
    const said = await Promise.all(nodes.map((node) => askNode(node, cluster)));
    const known = said.map(({ points }) => points).filter((points) => points.length > 0);
    const agreement = new Set(known.map((points) => JSON.stringify(points))).size > 1 ? 'different' : 'same';
    const isUnwritten = known.length === 0 && nodes.some(({ name }) => asker.isUnwritten?.(name, '/_ring'));
    return {
      kind: 'ring',
      rings: isUnwritten ? 'unwritten' : agreement,
      points: known[0] ?? [],
      nodes: said.map(({ node }) => node),
    };
  }
}

async function askNode({ name, responds }: NodeState, { health, asker }: PolledCluster) {
  const ring = responds ? await asker.ask<Ring>(name, '/_ring') : undefined;
  const local = responds ? await asker.ask<Fields[]>(name, '/_local') : undefined;
  const entries = Array.isArray(local) ? local : undefined;
  const points = pointsOf(ring);
  const mode = health.get(name)?.mode;
  const node: RingNode = {
    name,
    ...(typeof mode === 'string' && { mode }),
    ...number('replicas', ring?.replicas),
    ...(points.length > 0 && { share: shareOf(name, points) }),
    ...number('keys', entries?.length),
    held: entries && entries.length <= FEW_KEYS ? heldIn(entries) : undefined,
  };
  return { node, points };
}

function heldIn(entries: readonly Fields[]): Held[] {
  const held = new Map<string, Held>();
  for (const entry of entries) put(held, Object(entry), entry?.version);
  return [...held.values()];
}

const ABOUT_RINGS = {
  same: '',
  different: 'The nodes have different rings.',
  unwritten: "The code that builds the ring isn't finished yet.",
};

export function ringTable({ rings, points, nodes }: RingView): SystemTable {
  const owners = Math.min(nodes.length, ...nodes.flatMap(({ replicas }) => replicas ?? []));
  const values = valuesColumn('Values', nodes, [], owners);
  const rows = nodes.map(({ name, mode = UNKNOWN, replicas = UNKNOWN, share, keys = UNKNOWN }, at) => {
    const percent = share === undefined ? UNKNOWN : `${Math.round(share * 100)}%`;
    return [name, mode, replicas, percent, keys, values.lists[at]!];
  });
  return {
    title: 'The ring',
    about: ABOUT_RINGS[rings],
    heads: ['Node', 'Mode', 'Replicas', 'Share', 'Keys', values.head],
    rows,
    ring: rings === 'same' ? points : [],
  };
}

/** The ring with the keys that the nodes hold. If every node owns every key, the ring makes no difference. */
export function keyRing({ points, nodes }: RingView): KeyRing {
  const keys = new Set(nodes.flatMap(({ held }) => held?.map(({ key }) => key) ?? []));
  const isPartitioned = nodes.some(({ replicas }) => replicas !== undefined && replicas < nodes.length);
  return { names: nodes.map(({ name }) => name), points: isPartitioned ? points : [], keys: [...keys] };
}

/** Empty unless the points are in clockwise order, because what a node does with other ones is unknown. */
function pointsOf(ring: Ring | undefined): RingPoint[] {
  if (!Array.isArray(ring?.points)) return [];
  const points = ring.points.map(({ hash, node }) => ({ hash: Number(hash), node: String(node) }));
  return points.every(({ hash }, at) => hash >= (points[at - 1]?.hash ?? 0) && hash < WHOLE) ? points : [];
}

/** A point owns the range between the point before it and itself. */
function shareOf(name: string, points: RingPoint[]): number {
  let owned = 0;
  for (const [at, { hash, node }] of points.entries()) {
    const before = points[at - 1]?.hash ?? points.at(-1)!.hash - WHOLE;
    if (node === name) owned += hash - before;
  }
  return owned / WHOLE;
}
