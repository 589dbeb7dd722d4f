import { expect, test } from 'vitest';
import { experiments } from '../../lessons/session-08/experiments.ts';
import type { Evidence } from '../../src/verify/experiment.ts';

// With live nodes, it's a matter of chance who wins, and in which term.
test.each([
  { winner: 'node1', term: 8, lost: 'lost 6 elections, in terms 2 to 7' },
  { winner: 'node3', term: 9, lost: 'lost 7 elections, in terms 2 to 8' },
])(
  'exercise 12.2 is done if $winner wins term $term after the network heals',
  async ({ winner, term, lost }) => {
    const changes = [
      { node: 'node2', state: 'leader', term: 1 },
      ...[2, 3, 4, 5, 6, 7, 8].map((term) => ({ node: 'node1', state: 'candidate', term })),
      { node: 'node2', state: 'follower', term: 8 },
      { node: winner, state: 'leader', term },
    ].map((change, at) => ({ ...change, at }));
    const evidence = { nodes: [{ name: 'node1' }], changes: async () => changes } as unknown as Evidence;
    const { observe } = experiments.find(({ exercise }) => exercise === '12.2')!;
    expect(await observe(evidence)).toEqual({
      seen: [expect.stringContaining(lost), expect.stringContaining(`${winner} was elected in term ${term}`)],
    });
  },
);
