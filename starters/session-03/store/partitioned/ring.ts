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

/** A number between 0 and 2^32 - 1 that looks random and is the same everywhere: the first 8 hex digits of SHA-256. */
export function hash32(text: string): number {
  return Number.parseInt(createHash('sha256').update(text).digest('hex').slice(0, 8), 16);
}

/**
 * Puts every node on the ring at `vnodes` points: the hashes of `node1#0`, `node1#1`, and so on. A node's
 * points don't depend on the other nodes.
 *
 * @returns all points, clockwise
 */
export function buildRing(nodes: readonly string[], vnodes: number): Point[] {
  // TODO(session 3): The ring has vnodes points for each node, clockwise, which means from the lowest hash to
  // the highest.
  // Helpers: hash32(<text>). Return a list of Point, with the fields hash and node.
  throw new Error('not implemented: build-ring');
}

/**
 * The nodes that own a key: the first `replicas` different nodes, clockwise from the key's position.
 *
 * @param ring the points, clockwise; they must stay as they are
 * @returns the owners in clockwise order; fewer than `replicas` if there aren't enough nodes
 */
export function ownersOf(ring: readonly Point[], key: string, replicas: number): string[] {
  // TODO(session 3): A key belongs to the first replicas different nodes that you meet clockwise from its
  // hash. A point exactly at that hash counts, and a ring has no end.
  // Helpers: hash32(key). Return the names of the nodes.
  throw new Error('not implemented: build-ring');
}
