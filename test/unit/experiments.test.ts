import { expect, test } from 'vitest';
import { findTwoLeaders } from '../../lessons/shared/reigns.ts';
import { availableSessions } from '../../src/course/lessons/sessions.ts';
import type { NodeStatus } from '../../src/stack/bare-stack.ts';
import type { NodeState } from '../../src/stack/runtime.ts';
import type { Stack } from '../../src/stack/stack.ts';
import type { Evidence } from '../../src/verify/experiments/experiment.ts';
import { LiveEvidence } from '../../src/verify/experiments/live-evidence.ts';
import { loadExperiments } from '../../src/verify/load-checks.ts';

/**
 * Nodes that don't respond. The only evidence is these lines of their output: node, time, and traced state.
 */
function silentStack(status: 'running' | 'exited', lines: [string, number, object?][] = []): Stack {
  const state = { status, exitCode: null, signal: 'SIGKILL' } as NodeState;
  const names = ['node1', 'node2', 'node3'];
  const nodes: NodeStatus[] = names.map((name) => ({ name, url: 'http://127.0.0.1:1', state }));
  const stack = {
    status: async () => nodes,
    url: () => 'http://127.0.0.1:1',
    wire: { messages: async () => [] },
    async *logs(node: string) {
      for (const [from, ts, state] of lines) {
        const event = state ? { event: 'state', ...state } : { event: 'recv', msg: {} };
        if (from === node) yield { node, at: ts, text: JSON.stringify({ ts, node, ...event }) };
      }
    },
  };
  return stack as unknown as Stack;
}

const lookAt = (stack: Stack, since = 0): Promise<Evidence> =>
  LiveEvidence.of(stack, since, new AbortController().signal);

test.each(await availableSessions())(
  'in session %d, silent nodes are a reason to say what to do next',
  async (session) => {
    for (const status of ['running', 'exited'] as const) {
      const evidence = await lookAt(silentStack(status));
      for (const { exercise, observe } of await loadExperiments(session)) {
        const finding = await observe(evidence);
        expect({ exercise, finding }).toEqual({
          exercise,
          finding: expect.objectContaining({
            missing: expect.stringMatching(/\.$/),
            next: expect.any(String),
          }),
        });
      }
    }
  },
);

const ELECTIONS: [string, number, object?][] = [
  ['node1', 10, { status: 'started', term: 0 }],
  ['node1', 20, { role: 'leader', term: 1 }],
  ['node2', 50, { role: 'leader', term: 2 }],
];

test('a leader that was killed led until its last line, and a paused one until it heard the news', async () => {
  const killed = [
    ...ELECTIONS,
    ['node1', 30],
    ['node1', 90, { status: 'started', term: 1 }],
  ] as typeof ELECTIONS;
  const changes = await (await lookAt(silentStack('running', killed))).changes();
  expect(changes.map(({ node, at, state }) => `${at} ${node} ${state}`)).toEqual([
    '10 node1 started',
    '20 node1 leader',
    '30 node1 ended',
    '50 node2 leader',
    '90 node1 started',
  ]);
  expect(await findTwoLeaders(await lookAt(silentStack('running', killed)))).toHaveProperty('missing');
  const paused = [...ELECTIONS, ['node1', 90, { role: 'follower', term: 2 }]] as typeof ELECTIONS;
  expect(await findTwoLeaders(await lookAt(silentStack('running', paused)))).toEqual({
    seen: ['node2 was elected in term 2. node1, the leader of term 1, found out 40 ms later.'],
  });
});

test('of the states from before the observed period, only the last one counts', async () => {
  const changes = await (await lookAt(silentStack('running', ELECTIONS), 40)).changes();
  expect(changes.map(({ at }) => at)).toEqual([20, 50]);
});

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
    const { observe } = (await loadExperiments(8)).find(({ exercise }) => exercise === '12.2')!;
    expect(await observe(evidence)).toEqual({
      seen: [expect.stringContaining(lost), expect.stringContaining(`${winner} was elected in term ${term}`)],
    });
  },
);
