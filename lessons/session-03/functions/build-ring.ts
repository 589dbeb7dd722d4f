import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import type { FunctionDescription } from '../../../src/verify/functions/function-check.ts';
import type { CallResults } from '../../../src/verify/functions/scenario.ts';
import { int } from '../../shared/inputs.ts';
import { nodes, RING } from './inputs.ts';

/** The highest value of the setting VNODES. */
const MAX_VNODES = 10_000;

export const buildRing: FunctionDescription = {
  id: 'buildRing',
  exercise: 'build-ring',
  file: RING,
  promise: '`buildRing` puts each node on the ring at as many points as it should have',
  chapter: 'data-store/04-data-partitioning.md#many-points',
  scenarios: fc.tuple(nodes, int(1, 12)).map((args) => ({ calls: [{ of: RING, name: 'buildRing', args }] })),
  largest: { calls: [{ of: RING, name: 'buildRing', args: [['node1', 'node2'], MAX_VNODES] }] },
  rules: {
    'sorts the points': ({ calls: [ended] }) => {
      const hashes: number[] = ended!.returned.map(({ hash }: any) => hash);
      const next = hashes.findIndex((hash, index) => hash < hashes[index - 1]!);
      if (next < 0) return undefined;
      return {
        expected: 'buildRing should return the points in the order of their hashes',
        seen: `in yours, ${hashes[next - 1]} comes before ${hashes[next]}`,
        hint: '#unsorted',
      };
    },
  },
  hintFor: (seen, expected) => {
    const nodesIn = ({ calls }: CallResults) => [calls[0]!.returned].flat().map((point) => point?.node);
    return isDeepStrictEqual(nodesIn(seen).sort(), nodesIn(expected).sort()) ? undefined : '#wrong-points';
  },
  view: ({ calls: [ended] }) => ({
    returned: [ended!.returned].flat().map((point) => ({ hash: point?.hash, node: point?.node })),
  }),
};
