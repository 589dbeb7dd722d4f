import { describe, expect, test } from 'vitest';
import { buildRing, hash32, ownersOf } from '../../../../../../solutions/store/partitioned/ring.ts';

const NODES = ['node1', 'node2', 'node3'];
const KEYS = Array.from({ length: 10_000 }, (_, n) => `key-${n}`);

function ownersOn(nodes: string[], replicas = 1, vnodes = 64): (key: string) => string[] {
  const ring = buildRing(nodes, vnodes);
  return (key) => ownersOf(ring, key, replicas);
}

/** The percentage of keys for which `which` is true, to one decimal place. */
function share(which: (key: string) => boolean): number {
  return Math.round((KEYS.filter(which).length / KEYS.length) * 1000) / 10;
}

describe('the ring', () => {
  const three = ownersOn(NODES);
  const four = ownersOn([...NODES, 'node4']);

  test('assigns known keys to the expected nodes', () => {
    expect(hash32('apple')).toBe(981_193_698);
    expect(['key', 'apple', 'banana'].map((key) => three(key)[0])).toEqual(['node1', 'node2', 'node1']);
    expect(ownersOn(NODES, 3)('key').toSorted()).toEqual(NODES);
    expect(ownersOn(NODES, 5)('key')).toHaveLength(3);
  });

  test('spreads keys more evenly if nodes have more points', () => {
    expect(NODES.map((node) => share((key) => three(key)[0] === node))).toEqual([31, 35.2, 33.7]);
    const one = ownersOn(NODES, 1, 1);
    expect(NODES.map((node) => share((key) => one(key)[0] === node))).toEqual([39.7, 43.5, 16.8]);
  });

  test('moves only a few keys, and only to the new node', () => {
    const moved = (key: string) => three(key)[0] !== four(key)[0];
    expect(share(moved)).toBe(25.9);
    expect(KEYS.filter(moved).every((key) => four(key)[0] === 'node4')).toBe(true);
    expect(share((key) => hash32(key) % 3 !== hash32(key) % 4)).toBe(75.5);
  });

  test('wraps around after its last point, and a point owns its own position', () => {
    const points = buildRing(NODES, 1);
    const last = KEYS.find((key) => hash32(key) > points.at(-1)!.hash)!;
    expect(ownersOf(points, last, 1)).toEqual([points[0]!.node]);
    for (const node of NODES) expect(ownersOf(points, `${node}#0`, 1)).toEqual([node]);
  });
});
