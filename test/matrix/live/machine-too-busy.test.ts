import { loadavg } from 'node:os';
import { beforeAll, beforeEach, expect, test, vi } from 'vitest';
import type { Stack } from '../../../src/stack/stack.ts';
import type { Check } from '../../../src/verify/check.ts';
import { scaledSettings } from '../../../src/verify/context/timeout-scale.ts';
import { loadChecks } from '../../../src/verify/load-checks.ts';
import { statusOf } from '../../../src/verify/outcome.ts';
import { outcomeAs } from '../../support/outcomes.ts';
import { smallStack, verifyAll, verifyOne } from '../../support/verify-one.ts';

vi.mock(import('node:os'), async (original) => ({ ...(await original()), loadavg: vi.fn() }));

const IDLE = [0, 0, 0];

/** Gives the machine a huge load average. @param share how much of a CPU a busy loop still gets */
function flood(share = 0.1): void {
  vi.mocked(loadavg).mockReturnValue([1_000, 1_000, 1_000]);
  vi.spyOn(process, 'cpuUsage').mockImplementation((before) => ({
    user: performance.now() * 1000 * share - (before?.user ?? 0),
    system: 0,
  }));
}

let stack: Stack;

beforeAll(async () => {
  const small = await smallStack();
  stack = small.stack;
  return small.remove;
});

beforeEach(() => {
  vi.mocked(loadavg).mockReturnValue(IDLE);
  return () => vi.restoreAllMocks();
});

const verdictOf = (run: Check['run']) => verifyOne(stack, 'node1', run);

const neverComes: Check['run'] = async (context) => {
  await context.eventually('it comes', () => false, { withinMs: 10 });
};

test("on an idle machine, a late response is the code's failure", async () => {
  expect(await verdictOf(neverComes)).toMatchObject({ outcome: { kind: 'broken', expected: 'it comes' } });
});

test("on an overloaded machine, it's the machine's", async () => {
  flood();
  const { outcome } = await verdictOf(neverComes);
  expect(statusOf(outcome)).toBe('environment');
  expect(outcomeAs('inconclusive', { outcome }).why).toMatch(/too busy.*waiting for this: it comes/);
  expect(outcomeAs('inconclusive', { outcome }).next).toContain('run dsc verify again');
});

test('but not if only the load average says so, as in a container on a large host', async () => {
  flood(1);
  expect((await verdictOf(neverComes)).outcome.kind).toBe('broken');
});

test('nor if a node has crashed', async () => {
  flood();
  const crashes: Check['run'] = async (context) => {
    await stack.terminate('node1', 0);
    await neverComes(context);
  };
  expect((await verdictOf(crashes)).outcome.kind).toBe('broken');
});

test('a check finds nothing in DATA_DIR that an earlier one left there', async () => {
  const damages: Check['run'] = async (context) => {
    context.expectEqual(
      [...(await context.readData('node1')).keys()].includes('torn'),
      false,
      'the torn file',
    );
    await context.writeData('node1', 'torn', Buffer.from('{'));
  };
  const results = await verifyAll(stack, 'node1', [damages, damages]);
  expect(results.map(({ outcome }) => statusOf(outcome))).toEqual(['pass', 'pass']);
});

test('a late response is also the fault of the machine if the overload started while the check was waiting', async () => {
  const floods: Check['run'] = async (context) => {
    flood();
    await neverComes(context);
  };
  expect((await verdictOf(floods)).outcome).toMatchObject({ kind: 'inconclusive', cause: 'machine' });
});

test("a wrong response is the code's failure even on an overloaded machine", async () => {
  flood();
  const outcome = await verdictOf(async (context) => context.expectEqual(1, 2, 'the sum'));
  expect(outcome).toMatchObject({ outcome: { kind: 'broken', seen: '1' } });
});

test("on a busy machine, the leases of the whole queue grow with dsc's timeout scale", async () => {
  const check = (await loadChecks(2)).find(({ id }) => id === 'broker-dies')!;
  expect(scaledSettings(check, { factor: 1.9 })).toEqual(check.settings);
  expect(scaledSettings(check, { factor: 7.5 })).toEqual({ ...check.settings, LEASE_MS: '2100' });
});

test("a failure because of a full disk is the machine's fault", async () => {
  const breaks: Check['run'] = async (context) => context.expectEqual(1, 2, 'the sum');
  const settings = { MOOD: 'ENOSPC: no space left on device, write' };
  const { outcome } = await verifyOne(stack, 'node1', breaks, settings);
  expect([statusOf(outcome), outcomeAs('inconclusive', { outcome }).why]).toEqual([
    'environment',
    expect.stringContaining('disk is full'),
  ]);
});

test('a wrong value is a failure on a busy machine, too, once the nodes have done all their work', async () => {
  flood();
  const waiting = { withinMs: 10, seen: () => 'abb', isSettled: async () => true };
  const { outcome } = await verdictOf(
    async (context) => void (await context.eventually('ab', () => false, waiting)),
  );
  expect(outcome).toMatchObject({ kind: 'broken', seen: 'abb' });
});
