import { expect, test, vi } from 'vitest';
import { gapsSince, OUTAGES, outageOf } from '../../../../../lessons/shared/outage.ts';

const BEGAN = 10_000;

/** @param successes ms after the fault began */
function outage(successes: readonly number[], lastsMs = 5_000, cause?: 'election'): string {
  vi.useFakeTimers({ now: BEGAN + lastsMs });
  const gaps = gapsSince(
    BEGAN,
    successes.map((ms) => BEGAN + ms),
  );
  vi.useRealTimers();
  return OUTAGES[outageOf(gaps, cause).option]!;
}

const steady = (from: number, to: number) =>
  Array.from({ length: (to - from) / 100 }, (_, n) => from + n * 100);

test('a short gap is an outage only if there was an election, because a busy machine causes those, too', () => {
  expect(outage(steady(500, 5_000))).toBe('no time at all');
  expect(outage(steady(500, 5_000), 5_000, 'election')).toBe('a while, but it recovers by itself');
});

test('an outage is the longest time without a success', () => {
  expect(outage([-50, ...steady(0, 5_000)])).toBe('no time at all');
  expect(outage([...steady(0, 300), ...steady(1_300, 5_000)])).toBe('a while, but it recovers by itself');
  expect(outage(steady(2_500, 5_000))).toBe('a while, but it recovers by itself');
  expect(outage(steady(0, 1_000))).toBe('until the fault is undone');
  expect(outage([10], 1_000)).toBe('until the fault is undone');
  expect(outage([-100])).toBe('until the fault is undone');
});
