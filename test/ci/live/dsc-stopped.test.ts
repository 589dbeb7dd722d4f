import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import type { Stack } from '../../../src/stack/stack.ts';
import type { Check, CheckContext } from '../../../src/verify/check.ts';
import { statusOf } from '../../../src/verify/outcome.ts';
import { outcomeAs } from '../../support/outcomes.ts';
import { smallStack, verifyOne } from '../../support/verify-one.ts';

let stack: Stack;

beforeAll(async () => {
  const small = await smallStack();
  stack = small.stack;
  return small.remove;
});

const verdictOf = (run: Check['run']) => verifyOne(stack, 'node1', run);

/** Suspends this process for 0.7 s, like Ctrl-Z and fg. The nodes keep running. */
const stopHere = () => promisify(execFile)('sh', ['-c', 'kill -STOP $PPID; sleep 0.7; kill -CONT $PPID']);

/** Waits for something that dsc misses because it's suspended. */
async function missIt(context: CheckContext): Promise<never> {
  await stopHere();
  context.broken({ expected: 'it is seen', seen: 'nothing' });
}

test('a check that fails after dsc was suspended is repeated', async () => {
  let attempts = 0;
  const result = await verdictOf(async (context) => {
    if (++attempts === 1) await missIt(context);
  });
  expect(result).toMatchObject({ outcome: { kind: 'passed' }, attempts: 2 });
});

test('if dsc is suspended each time, the check is inconclusive and says why', async () => {
  const { outcome } = await verdictOf(missIt);
  expect(statusOf(outcome)).toBe('inconclusive');
  expect(outcomeAs('inconclusive', { outcome }).why).toMatch(
    /^dsc itself was stopped for (0\.[6-9]|[1-9]\d*\.\d) s during this check, so it might have missed something\.$/,
  );
});

test('a failure that no delay can explain stays a failure', async () => {
  const result = await verdictOf(async (context) => {
    await stopHere();
    context.broken({ expected: 'one leader in term 3', seen: 'two', conclusive: true });
  });
  expect(result).toMatchObject({ attempts: 1, outcome: { kind: 'broken', seen: 'two' } });
});

test("a large file in the code's folder doesn't make a failure inconclusive", async () => {
  const program = join(stack.model.services[0]!.build!.context, 'server');
  await writeFile(program, randomBytes(100 * 2 ** 20));
  onTestFinished(() => rm(program));
  const result = await verdictOf(async (context) => context.broken({ expected: 'a vote', seen: 'none' }));
  expect(result).toMatchObject({ outcome: { kind: 'broken', seen: 'none' } });
});

test("a response that arrives while dsc is suspended doesn't time out", async () => {
  const result = await verdictOf(async (context) => {
    const asking = context.node('node1').try('GET', '/health', undefined, { timeoutMs: 200 });
    await stopHere();
    const { response } = await asking;
    context.fact(`${response?.status}`);
  });
  expect(result).toMatchObject({ outcome: { kind: 'passed', facts: ['200'] } });
});
