import type { KeyRing, RingPoint, SystemTable } from '../display.ts';
import type { Held } from '../key-value.ts';
import { number, type PolledCluster, type Probe, responding } from '../probe.ts';

/** Session 3: the ring, and what each node stores. */
export interface RingView {
  kind: 'ring';
  /** `cp` or `ap`, if the nodes report it. */
  mode?: string;
  replicas?: number;
  /** The points of all nodes, clockwise. */
  points: RingPoint[];
  nodes: {
    name: string;
    /** The part of the ring that it owns, 0 to 1. */
    share: number;
    /** How many keys it stores; absent if it doesn't respond. */
    keys?: number;
    /** Only known in a simulation. */
    held?: Held[];
  }[];
}

/** Hashes are 32-bit numbers. */
const WHOLE = 2 ** 32;

interface Ring {
  replicas?: number;
  points?: { hash?: number; node?: string }[];
}

/** The ring, according to the first node that responds, and how many keys each node stores. */
export class RingProbe implements Probe<RingView> {
  readonly askGivenCodeOnly = false;

  async poll(cluster: PolledCluster): Promise<RingView> {
    const { nodes, health, asker } = cluster;
    const [first] = responding(cluster);
    const ring = first === undefined ? undefined : await asker.ask<Ring>(first, '/_ring');
    const points = pointsOf(ring);
    const kept = nodes.map(async ({ name, responds }) => {
      const local = responds ? await asker.ask<unknown[]>(name, '/_local') : undefined;
      return {
        name,
        share: shareOf(name, points),
        ...number('keys', Array.isArray(local) ? local.length : undefined),
      };
    });
    const mode = first === undefined ? undefined : health.get(first)?.mode;
    return {
      kind: 'ring',
      ...(typeof mode === 'string' && { mode }),
      ...number('replicas', ring?.replicas),
      points,
      nodes: await Promise.all(kept),
    };
  }
}

export function ringTable({ mode, replicas, points, nodes }: RingView): SystemTable {
  const about = [
    mode && `mode ${mode}`,
    replicas && `${replicas} ${replicas === 1 ? 'copy' : 'copies'} of each key`,
    `${points.length} points`,
  ];
  return {
    title: 'The ring',
    about: about.filter(Boolean).join(' · '),
    heads: ['Node', 'Share of the ring', 'Keys'],
    rows: nodes.map(({ name, share, keys }) => [name, `${Math.round(share * 100)}%`, keys]),
    ring: points,
  };
}

/** The ring with the keys that the nodes hold. If every node owns every key, the ring makes no difference. */
export function keyRing({ replicas = 1, points, nodes }: RingView): KeyRing {
  const keys = new Set(nodes.flatMap(({ held = [] }) => held.map(({ key }) => key)));
  return {
    names: nodes.map(({ name }) => name),
    points: replicas < nodes.length ? points : [],
    keys: [...keys],
  };
}

function pointsOf(ring: Ring | undefined): RingPoint[] {
  if (!Array.isArray(ring?.points)) return [];
  return ring.points.map(({ hash, node }) => ({ hash: Number(hash), node: String(node) }));
}

/** A point owns the range between the point before it and itself. */
function shareOf(name: string, points: RingPoint[]): number {
  let owned = 0;
  for (const [at, { hash, node }] of points.entries()) {
    // A single point owns the whole ring.
    if (node === name) owned += (hash - points.at(at - 1)!.hash + WHOLE) % WHOLE || WHOLE;
  }
  return owned / WHOLE;
}
