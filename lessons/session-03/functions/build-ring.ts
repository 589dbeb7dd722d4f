import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import type { Point } from '../../../solutions/store/partitioned/ring.ts';
import type { CallOf, CaseResults, FunctionDescription, TestCase } from '../../shared/functions.ts';
import { int } from '../../shared/inputs.ts';
import { hash32, nodes, RING } from './inputs.ts';

/** The highest value of the setting VNODES. */
const MAX_VNODES = 10_000;

interface Rings extends TestCase {
  /** The call that's judged. */
  last: CallOf<typeof RING, 'buildRing'>;
}

/** The ring is built again whenever nodes join or leave. */
function rings(clusters: readonly string[][], vnodes: number): Rings {
  const calls = clusters.map((nodes): Rings['last'] => ({
    of: RING,
    name: 'buildRing',
    args: [nodes, vnodes],
  }));
  return { calls, last: calls.at(-1)! };
}

const pointsIn = (results: CaseResults, { last }: Rings) => [results.of(last).returned].flat();

export const buildRing: FunctionDescription<Rings, { returned: Record<keyof Point, unknown>[] }> = {
  id: 'buildRing',
  exercise: 'build-ring',
  file: RING,
  property: '`buildRing` puts each node on the ring at as many points as it should have',
  chapter: 'data-store/04-data-partitioning.md#many-points',
  testCases: fc
    .tuple(fc.array(nodes, { minLength: 1, maxLength: 2 }), int(1, 12))
    .map(([clusters, vnodes]) => rings(clusters, vnodes)),
  largest: rings([['node1', 'node2']], MAX_VNODES),
  rules: {
    'sorts the points': (yours, { last }) => {
      const hashes = yours.of(last).returned!.map(({ hash }) => hash);
      const next = hashes.findIndex((hash, index) => hash < hashes[index - 1]!);
      if (next < 0) return undefined;
      return {
        expected: 'buildRing should return the points in the order of their hashes',
        seen: `puts ${hashes[next - 1]} before ${hashes[next]}`,
        hint: '#unsorted',
      };
    },
  },
  hintFor: (yours, ours, testCase) => {
    const nodesIn = (results: CaseResults) =>
      pointsIn(results, testCase)
        .map((point) => point?.node)
        .sort();
    const right = nodesIn(ours);
    if (!isDeepStrictEqual(nodesIn(yours), right)) return '#wrong-points';
    const text = `${right[0]}#0`;
    return { key: '#wrong-hash', values: { text, hash: hash32(text) } };
  },
  view: (results, testCase) => ({
    returned: pointsIn(results, testCase).map((point) => ({ hash: point?.hash, node: point?.node })),
  }),
};
