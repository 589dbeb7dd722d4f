import { createHash } from 'node:crypto';
import { isCount, isFields } from '../store-shared/http.ts';
import { ID, PEERS, REPLICAS, VNODES } from './settings.ts';

export type Ring = { epoch: number; nodes: string[] };
type Point = { hash: number; node: string };

export const EVERYONE = [ID, ...PEERS.keys()].sort();
const pointsByNodes = new Map<string, Point[]>();

const position = (text: string) => createHash('sha256').update(text).digest().readUInt32BE(0);
const pointsOfNode = (node: string) =>
  Array.from({ length: VNODES }, (_, i) => ({ hash: position(`${node}#${i}`), node }));

export const isNodeList = (x: unknown): x is string[] =>
  Array.isArray(x) && x.length > 0 && x.every((id) => EVERYONE.includes(id));
export const isRing = (x: unknown): x is Ring => isFields(x) && isCount(x.epoch) && isNodeList(x.nodes);
export const isNewer = (a: Ring, b: Ring) =>
  a.epoch === b.epoch ? a.nodes.join() > b.nodes.join() : a.epoch > b.epoch;

export function points({ nodes }: Ring): Point[] {
  const sorted =
    pointsByNodes.get(nodes.join()) ?? nodes.flatMap(pointsOfNode).sort((a, b) => a.hash - b.hash);
  pointsByNodes.set(nodes.join(), sorted);
  return sorted;
}

export function owners(ring: Ring, key: string): string[] {
  const all = points(ring);
  const hash = position(key);
  const start = Math.max(
    0,
    all.findIndex((point) => point.hash >= hash),
  );
  const clockwise = [...all.slice(start), ...all.slice(0, start)];
  return [...new Set(clockwise.map((point) => point.node))].slice(0, REPLICAS);
}
