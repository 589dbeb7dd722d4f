import * as fc from 'fast-check';
import { data, type FunctionDescription, resultsOf } from '../../../src/verify/authoring.ts';
import { int } from '../../shared/inputs.ts';
import { hash32, node, nodes, RING } from './inputs.ts';

const ring = fc.tuple(nodes, int(1, 6)).map(([nodes, vnodes]) => {
  const points = nodes.flatMap((node) =>
    Array.from({ length: vnodes }, (_, index) =>
      data(`${RING}#Point`, { hash: hash32(`${node}#${index}`), node }),
    ),
  );
  return points.sort((a, b) => a.hash - b.hash);
});

/**
 * Some keys are exactly on a point of the ring, some are after the last point, and some aren't ASCII. An ë can
 * be one character or two, which makes two different keys, and so does a space at the end.
 */
const key = fc.oneof(
  { withCrossShrink: true },
  fc.constantFrom('a', 'a ', 'Zo\u00eb', 'Zoe\u0308', '鍵', 'node10', '{user7}.cart', 'user:7'),
  fc.tuple(node, int(0, 5)).map(([node, index]) => `${node}#${index}`),
  int(0, 99).map((number) => `key-${number}`),
);

export const ownersOf: FunctionDescription = {
  id: 'ownersOf',
  exercise: 'build-ring',
  file: RING,
  promise: '`ownersOf` finds the next different nodes, clockwise',
  chapter: 'data-store/04-data-partitioning.md#the-ring',
  testCases: fc
    .tuple(ring, key, int(1, 4))
    .map((args) => ({ calls: [{ of: RING, name: 'ownersOf', args }] })),
  rules: {
    'leaves the ring as it is': ({ calls: [ended] }, { calls }) => {
      const before = (calls[0]!.args[0] as unknown[]).length;
      const after = ended!.args[0].length;
      if (after === before) return undefined;
      return {
        expected: 'ownersOf should leave the ring as it is, because its caller still needs it',
        seen: `changes the number of its points from ${before} to ${after}`,
        hint: '#changed-ring',
      };
    },
  },
  facts: ({ calls }) => ({ 'hash32(key)': hash32(calls[0]!.args[1] as string) }),
  hintFor: (seen, expected) => {
    const [yours, ours] = [seen, expected].map(({ calls }) => [calls[0]!.returned].flat()) as [
      unknown[],
      unknown[],
    ];
    if (new Set(yours).size < yours.length) return '#same-owner-twice';
    if (!Array.isArray(seen.calls[0]!.returned)) return undefined;
    return yours[0] === ours[0] ? '#wrong-walk' : '#wrong-start';
  },
  view: (outcome) => ({ calls: resultsOf(outcome) }),
};
