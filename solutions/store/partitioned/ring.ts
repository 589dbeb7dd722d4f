import { createHash } from 'node:crypto';

/** A place on the ring that belongs to a node. */
export interface Point {
  /** 0 to 2^32 - 1, clockwise. */
  hash: number;
  node: string;
}

/** Which nodes are on the ring. */
export interface RingState {
  /** Incremented with each change. The highest one counts. */
  epoch: number;
  /** In order of their ids. */
  nodes: string[];
}

// ANCHOR: hash
/** A number between 0 and 2^32 - 1 that looks random and is the same everywhere: the first 8 hex digits of SHA-256. */
export function hash32(text: string): number {
  return Number.parseInt(createHash('sha256').update(text).digest('hex').slice(0, 8), 16);
}
// ANCHOR_END: hash

// ANCHOR: ring
/**
 * Puts every node on the ring at `vnodes` points: the hashes of `node1#0`, `node1#1`, and so on. A node's
 * points don't depend on the other nodes.
 *
 * @returns all points, clockwise
 */
export function buildRing(nodes: readonly string[], vnodes: number): Point[] {
  // @exercise 3 build-ring
  const points: Point[] = [];
  for (const node of nodes) {
    for (let i = 0; i < vnodes; i += 1) points.push({ hash: hash32(`${node}#${i}`), node });
  }
  return points.sort((a, b) => a.hash - b.hash);
}
// ANCHOR_END: ring

// ANCHOR: owners
/**
 * The nodes that own a key: the first `replicas` different nodes, clockwise from the key's position.
 *
 * @param ring the points, clockwise; they must stay as they are
 * @returns the owners in clockwise order; fewer than `replicas` if there aren't enough nodes
 */
export function ownersOf(ring: readonly Point[], key: string, replicas: number): string[] {
  // @exercise 3 build-ring
  const place = hash32(key);
  const found = ring.findIndex((point) => point.hash >= place);
  // After the last point, the ring starts over.
  const start = found === -1 ? 0 : found;
  const owners: string[] = [];
  for (const { node } of [...ring.slice(start), ...ring.slice(0, start)]) {
    if (!owners.includes(node)) owners.push(node);
    if (owners.length === replicas) break;
  }
  return owners;
}
// ANCHOR_END: owners
