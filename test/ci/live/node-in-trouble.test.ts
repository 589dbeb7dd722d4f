import { beforeAll, expect, test } from 'vitest';
import { timeoutScaleFactor } from '../../../src/machine/load.ts';
import type { Stack } from '../../../src/stack/stack.ts';
import type { NodeDidNotStart } from '../../../src/stack/startup/node-did-not-start.ts';
import { READY_WITHIN_MS } from '../../../src/stack/startup/wait-until-ready.ts';
import type { CheckContext } from '../../../src/verify/check.ts';
import { outcomeAs } from '../../support/outcomes.ts';
import { smallStack, verifyOne } from '../../support/verify-one.ts';

let stack: Stack;

beforeAll(async () => {
  const small = await smallStack();
  stack = small.stack;
  return small.remove;
});

test('a node that responds incorrectly or listens elsewhere is reported before its time is up', async () => {
  const failureOf = async (node: string, MOOD: string) => {
    const error: unknown = await stack.start(node, { MOOD }).catch((thrown: unknown) => thrown);
    return (error as NodeDidNotStart).failures[0]!;
  };
  const began = performance.now();
  const [ill, lost] = await Promise.all([failureOf('node1', 'ill'), failureOf('node2', 'lost')]);
  expect(performance.now() - began).toBeLessThan(READY_WITHIN_MS * timeoutScaleFactor());
  expect(ill.healthCheck).toEqual({
    request: `GET ${stack.url('node1')}/health`,
    reason: '500 {"error":"boom"}',
    responded: true,
  });
  const { port } = new URL(stack.url('node2'));
  expect(lost.healthCheck!.reason).toBe('connection refused');
  expect(lost.detail).toContain(`was told to use HOST=127.0.0.1 and PORT=${port}`);
  if (process.platform === 'linux') expect(lost.detail).toMatch(/is listening on 127\.0\.0\.1:\d+\.$/);
});

test("a node that doesn't come back during a check fails it, and the timeline shows why", async () => {
  const result = await verifyOne(stack, 'node1', async (context) => {
    await context.node('node1').call('GET', '/health');
    await context.faults.restart('node1', { settings: { MOOD: 'ends at once' } });
  });
  expect(outcomeAs('broken', result).seen).toBe(
    'node1 exited right after it started (exit code 7). the disk is on fire',
  );
  expect(outcomeAs('broken', result).timeline.rows.map(({ label }) => label)).toContain('GET /health');
});

test('if a node is killed from outside, the failed check says that the node ended', async () => {
  const result = await verifyOne(stack, 'node1', async (context) => {
    const { pid } = (await context.node('node1').call('GET', '/health')).body as { pid: number };
    process.kill(pid, 'SIGKILL');
    await expect.poll(async () => (await stack.state('node1')).status).toBe('exited');
    context.broken({ expected: 'a response', seen: 'none' });
  });
  expect(outcomeAs('broken', result).evidence.join()).toBe('node1 exited on its own (SIGKILL)');
});

test('a check that fails while a node prints endlessly says so, and ends', async () => {
  const check = async (context: CheckContext) => {
    await context.elapse(500);
    context.broken({ expected: 'silence', seen: 'none' });
  };
  const result = await verifyOne(stack, 'node1', check, { MOOD: 'chatty' });
  expect(outcomeAs('broken', result).evidence.join()).toMatch(
    /node1 is printing nonstop \(about [\d,]+ (lines|MB) a second\)/,
  );
  expect(outcomeAs('broken', result).output).toHaveLength(12);
});

test("a check that fails while a node is stuck in a loop says that the node doesn't respond at all", async () => {
  const result = await verifyOne(stack, 'node1', async (context) => {
    await context.node('node1').call('GET', '/loop', undefined, { timeoutMs: 200 });
  });
  expect(outcomeAs('broken', result).evidence.join()).toContain(
    "node1 is running, but isn't even responding to GET /health",
  );
});

test("if a node can't start because the disk is full, the code isn't at fault", async () => {
  const settings = { MOOD: 'ends at once', NODE_ID: 'ENOSPC: no space left on device, write' };
  await expect(stack.start('node1', settings)).rejects.toMatchObject({
    message: "node1 couldn't continue.",
    why: 'The disk is full.',
    exitCode: 3,
  });
});
