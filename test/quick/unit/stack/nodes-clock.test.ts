import { afterEach, expect, test, vi } from 'vitest';
import { BareStack } from '../../../../src/stack/bare-stack.ts';
import { defaultService } from '../../../../src/stack/compose/model.ts';
import { NodesClock } from '../../../../src/stack/nodes-clock.ts';
import { now } from '../../../../src/stack/proxy/clock.ts';
import type { Placement, Runtime } from '../../../../src/stack/runtime.ts';
import { parseTrace } from '../../../../src/systems/trace-line.ts';
import { clockAhead } from '../../../support/moved-clock.ts';
import { call, startNode, startProxy } from '../../../support/proxy.ts';

const HOUR_MS = 3_600_000;

afterEach(() => {
  vi.unstubAllEnvs();
  vi.useRealTimers();
});

/** A clock that's read at the very start of each round trip. @param trips their lengths, ms */
function clockWith(there: { aheadMs: number; trips: number[] }): NodesClock {
  vi.useFakeTimers();
  return new NodesClock(async () => {
    const theirs = now() + there.aheadMs;
    vi.advanceTimersByTime(there.trips.shift() ?? 2);
    return theirs;
  });
}

test('the shortest round trip decides, and its length is the tolerance', async () => {
  const offset = await clockWith({ aheadMs: 3_000, trips: [80, 4, 30] }).offset();
  expect(offset).toEqual({ aheadMs: 2_998, toleranceMs: 4 });
});

test("a slow round trip doesn't make up a difference", async () => {
  expect(await clockWith({ aheadMs: 0, trips: [900] }).offset()).toEqual({ aheadMs: 0, toleranceMs: 900 });
});

test('a clock that has been set is measured again', async () => {
  const there = { aheadMs: -HOUR_MS, trips: [] };
  const clock = clockWith(there);
  await clock.offset();
  there.aheadMs = 500;
  vi.advanceTimersByTime(60_000);
  expect((await clock.offset()).aheadMs).toBe(499);
});

/** A stack whose node1 has just printed a trace, by a clock that's this far ahead. */
function stackWith(aheadMs: number, control?: Placement['control']): BareStack {
  const at = now() + aheadMs;
  const text = JSON.stringify({ ts: at, node: 'node1', event: 'state' });
  const runtime = {
    name: 'docker',
    now: async () => (control ? 0 : now() + aheadMs),
    logs: async function* () {
      yield { node: 'node1', at, text };
    },
    markLog: async () => '',
    printedSince: async () => [text],
  };
  const model = { project: '', file: '', hash: '', services: [defaultService('node1')], volumes: [] };
  const placement = { nodes: { node1: 'http://node1' }, links: [], moved: [], ...(control && { control }) };
  return new BareStack(model, placement, runtime as unknown as Runtime);
}

async function timesInLog(stack: BareStack): Promise<unknown[]> {
  const { value: line } = await stack.logs('node1')[Symbol.asyncIterator]().next();
  const [printed] = await (await stack.outputFromNow('node1'))();
  return [line.at, parseTrace(line.text)?.ts, parseTrace(printed!)?.ts];
}

/** Expects that all these times are between `began` and now, by our clock. */
async function expectOurs(times: unknown[], began: number, { clock }: BareStack): Promise<void> {
  const { toleranceMs } = await clock.offset();
  for (const time of times) {
    expect(time).toBeGreaterThanOrEqual(began - toleranceMs - 1);
    expect(time).toBeLessThanOrEqual(now() + toleranceMs + 1);
  }
}

test.for([HOUR_MS, -HOUR_MS])(
  "messages, lines, and traces from %i ms ahead get dsc's times",
  async (aheadMs) => {
    vi.stubEnv('NODE_OPTIONS', clockAhead(aheadMs).NODE_OPTIONS);
    const proxy = await startProxy({ 'node1>node2': (await startNode()).url });
    const began = now();
    const stack = stackWith(aheadMs, {
      url: proxy.controlUrl,
      token: proxy.token,
      listenHost: '',
      listenPort: 0,
    });
    await call(proxy.url('node1', 'node2')).response;
    const recorded = [
      ...(await stack.proxy.messages(0)),
      ...(await stack.proxy.preview(0, { most: 1, text: 0, also: [] })),
    ];
    await stack.proxy.addInterceptor({ from: 'node1', to: 'node2', action: 'fake-peer', times: 1 });
    call(proxy.url('node1', 'node2'));
    const waiting = await stack.proxy.nextFakePeerCall('node2', 30_000);
    const times = recorded.flatMap((each) => [
      each.sentAt,
      each.deliveredAt,
      each.respondedAt,
      each.returnedAt,
    ]);
    expect(times).toHaveLength(8);
    expect(waiting?.returnedAt).toBeNull();
    await expectOurs([...times, waiting?.sentAt, ...(await timesInLog(stack))], began, stack);
  },
);

test('without a proxy, the engine tells the time', async () => {
  const began = now();
  const stack = stackWith(HOUR_MS);
  await expectOurs(await timesInLog(stack), began, stack);
});
