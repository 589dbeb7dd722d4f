import { expect, test } from 'vitest';
import { ElectionWatch } from '../../../../../src/session/faults/election.ts';
import type { Fault } from '../../../../../src/stack/faults/fault.ts';
import type { Stack } from '../../../../../src/stack/stack.ts';

interface Situation {
  before?: Record<string, Record<string, unknown>>;
  health?: Record<string, object>;
  fault?: Fault;
  environment?: Record<string, string>;
  withinMs?: number;
}

/** Watches three running nodes after node1, the leader of term 2, was cut off. */
async function watch({
  before = {},
  health = {},
  fault = { kind: 'isolate', node: 'node1' },
  environment,
  withinMs,
}: Situation) {
  const stack = {
    services: ['node1', 'node2', 'node3'],
    health: async (node: string) => health[node],
    state: async () => ({ status: 'running' }),
    environmentOf: () => environment ?? {},
    faults: { ledger: async () => [fault] },
  };
  const state = { status: 'running' } as const;
  const nodes = stack.services.map((name) => ({ name, url: '', state, health: before[name] ?? {} }));
  const election = new ElectionWatch(stack as unknown as Stack, { node: 'node1', term: 2 }, nodes);
  return election.finish(new AbortController().signal, withinMs).finally(() => election.stop());
}

test('an election is told in order, even if a follower responds before its leader', async () => {
  const { changes, result } = await watch({
    health: {
      node1: { role: 'follower', term: 2, leader: null },
      node2: { role: 'follower', term: 3, leader: 'node3' },
      node3: { role: 'leader', term: 3, leader: 'node3' },
    },
  });
  expect(changes.map(({ node, kind }) => `${node} ${kind}`)).toEqual([
    'node1 steps-down',
    'node3 starts-election',
    'node3 leads',
    'node2 follows',
  ]);
  expect(result).toMatchObject({ kind: 'elected', leader: { node: 'node3', term: 3 } });
});

test("old leaders that don't know any better haven't taken over", async () => {
  const health = { node1: { role: 'leader', term: 2 }, node2: { role: 'leader', term: 1 } };
  expect(await watch({ health, withinMs: 0 })).toMatchObject({ changes: [], result: { kind: 'no-leader' } });
});

test("an election that began before the fault isn't reported", async () => {
  const health = { node2: { role: 'candidate', term: 8 } };
  expect((await watch({ before: health, health, withinMs: 0 })).changes).toEqual([]);
});

test("running nodes that can't reach each other aren't a majority", async () => {
  const fault: Fault = { kind: 'partition', groups: [['node1'], ['node2'], ['node3']] };
  const { result } = await watch({ fault, withinMs: 0 });
  expect(result).toEqual({ kind: 'no-majority', majority: 2, running: 3 });
});

test("it doesn't wait for timers that were slowed down", async () => {
  const { result } = await watch({ environment: { ELECTION_MIN_MS: '3600000' } });
  expect(result).toEqual({ kind: 'not-watched', electionMinMs: 3_600_000 });
});
