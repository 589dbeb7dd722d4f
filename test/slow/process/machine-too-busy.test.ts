import { loadavg } from 'node:os';
import { beforeAll, beforeEach, expect, test, vi } from 'vitest';
import type { Stack } from '../../../src/stack/stack.ts';
import type { Check } from '../../../src/verify/check.ts';
import { loadChecks } from '../../../src/verify/load-checks.ts';
import { patientSettings } from '../../../src/verify/trial/patience.ts';
import { smallStack, verifyOne } from '../../support/verify-one.ts';

vi.mock(import('node:os'), async (original) => ({ ...(await original()), loadavg: vi.fn() }));

const IDLE = [0, 0, 0];
const FLOODED = [1_000, 1_000, 1_000];

let stack: Stack;

beforeAll(async () => {
  const small = await smallStack();
  stack = small.stack;
  return small.remove;
});

beforeEach(() => {
  vi.mocked(loadavg).mockReturnValue(IDLE);
});

const verdictOf = (run: Check['run']) => verifyOne(stack, 'node1', run);

const neverComes: Check['run'] = async (trial) => {
  await trial.eventually('it comes', () => false, { withinMs: 10 });
};

test("on an idle machine, a late response is the code's failure", async () => {
  expect(await verdictOf(neverComes)).toMatchObject({ verdict: 'fail', failure: { expected: 'it comes' } });
});

test("on an overloaded machine, it's the machine's", async () => {
  vi.mocked(loadavg).mockReturnValue(FLOODED);
  const { verdict, problem } = await verdictOf(neverComes);
  expect(verdict).toBe('environment');
  expect(problem?.why).toContain('too busy');
  expect(problem?.next).toContain('run dsc verify again');
});

test('even if the overload started while the check was waiting', async () => {
  const floods: Check['run'] = async (trial) => {
    vi.mocked(loadavg).mockReturnValue(FLOODED);
    await neverComes(trial);
  };
  expect((await verdictOf(floods)).verdict).toBe('environment');
});

test("a wrong response is the code's failure even on an overloaded machine", async () => {
  vi.mocked(loadavg).mockReturnValue(FLOODED);
  const outcome = await verdictOf(async (trial) => trial.expectEqual(1, 2, 'the sum'));
  expect(outcome).toMatchObject({ verdict: 'fail', failure: { seen: '1' } });
});

test("on a busy machine, the leases of the whole queue grow with dsc's patience", async () => {
  const check = (await loadChecks(2)).find(({ id }) => id === 'broker-dies')!;
  expect(patientSettings(check, { factor: 1.9 })).toEqual(check.settings);
  expect(patientSettings(check, { factor: 7.5 })).toEqual({ ...check.settings, LEASE_MS: '2100' });
});

test("a failure because of a full disk is the machine's fault", async () => {
  const breaks: Check['run'] = async (trial) => trial.expectEqual(1, 2, 'the sum');
  const settings = { MOOD: 'ENOSPC: no space left on device, write' };
  const { verdict, problem } = await verifyOne(stack, 'node1', breaks, settings);
  expect([verdict, problem?.why]).toEqual(['environment', expect.stringContaining('disk is full')]);
});
