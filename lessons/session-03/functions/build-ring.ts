import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import type { Point } from '../../../solutions/store/partitioned/ring.ts';
import type { CallResults, FunctionDescription } from '../../../src/verify/authoring.ts';
import { int } from '../../shared/inputs.ts';
import { hash32, nodes, RING } from './inputs.ts';

/** The highest value of the setting VNODES. */
const MAX_VNODES = 10_000;

export const buildRing: FunctionDescription = {
  id: 'buildRing',
  exercise: 'build-ring',
  file: RING,
  property: '`buildRing` puts each node on the ring at as many points as it should have',
  chapter: 'data-store/04-data-partitioning.md#many-points',
  // The ring is built again whenever nodes join or leave.
  testCases: fc.tuple(fc.array(nodes, { minLength: 1, maxLength: 2 }), int(1, 12)).map(([all, vnodes]) => ({
    calls: all.map((nodes) => ({ of: RING, name: 'buildRing', args: [nodes, vnodes] })),
  })),
  largest: { calls: [{ of: RING, name: 'buildRing', args: [['node1', 'node2'], MAX_VNODES] }] },
  rules: {
    'sorts the points': ({ calls }) => {
      const hashes: number[] = calls.at(-1)!.returned.map(({ hash }: Point) => hash);
      const next = hashes.findIndex((hash, index) => hash < hashes[index - 1]!);
      if (next < 0) return undefined;
      return {
        expected: 'buildRing should return the points in the order of their hashes',
        seen: `puts ${hashes[next - 1]} before ${hashes[next]}`,
        hint: '#unsorted',
      };
    },
  },
  hintFor: (seen, expected) => {
    const nodesIn = ({ calls }: CallResults) => [calls.at(-1)!.returned].flat().map((point) => point?.node);
    const [yours, ours] = [nodesIn(seen).sort(), nodesIn(expected).sort()];
    if (yours.length === ours.length && yours.every((node) => node === undefined)) return '#no-node';
    if (!isDeepStrictEqual(yours, ours)) return '#wrong-points';
    return { key: '#wrong-hash', values: { text: `${ours[0]}#0`, hash: hash32(`${ours[0]}#0`) } };
  },
  view: ({ calls }) => ({
    returned: [calls.at(-1)!.returned].flat().map((point) => ({ hash: point?.hash, node: point?.node })),
  }),
};
