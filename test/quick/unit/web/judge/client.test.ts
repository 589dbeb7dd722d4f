import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { JudgeClient } from '../../../../../src/web/judge/client.ts';
import type { FromJudge } from '../../../../../src/web/judge/protocol.ts';

/** A worker that says only what the test tells it to. */
class SilentWorker {
  onmessage = (_: { data: FromJudge }) => {};
  postMessage = vi.fn();
  terminate = vi.fn();

  constructor() {
    workers.push(this);
  }
}

let workers: SilentWorker[];

beforeEach(() => {
  workers = [];
  vi.useFakeTimers();
  vi.stubGlobal('Worker', SilentWorker);
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const warmUp = () =>
  new JudgeClient(new URL('https://example.org/')).ask('warmUp', {
    session: 1,
    language: 'python',
    files: {},
  });

test('a worker that stays silent is replaced, and the next one gets its request', async () => {
  const asked = warmUp();
  await vi.advanceTimersToNextTimerAsync();
  const [first, second] = workers;
  expect(first?.terminate).toHaveBeenCalled();
  expect(second?.postMessage.mock.calls).toEqual(first?.postMessage.mock.calls);
  second?.onmessage({ data: { id: 1, result: undefined } });
  await asked;
  expect(vi.getTimerCount()).toBe(0);
});

test('if that one is silent, too, the reader is told what to do', async () => {
  const told = expect(warmUp()).rejects.toThrow(/says nothing about your code.*try again/);
  await vi.runAllTimersAsync();
  await told;
  expect(workers).toHaveLength(2);
});

test('a worker that keeps judging can take any time', async () => {
  void warmUp();
  for (let count = 0; count < 100; count++) {
    await vi.advanceTimersByTimeAsync(5_000);
    workers[0]?.onmessage({ data: { id: 1, judging: true } });
  }
  expect(workers).toHaveLength(1);
});
