import { expect, test, vi } from 'vitest';
import { OUTAGES, outageSince } from '../../../../../lessons/shared/outage.ts';

const BEGAN = 10_000;

/** @param successes ms after the fault began */
function outage(successes: readonly number[], lastsMs = 5_000): string {
  vi.useFakeTimers({ now: BEGAN + lastsMs });
  const { option } = outageSince(
    BEGAN,
    successes.map((ms) => BEGAN + ms),
  );
  vi.useRealTimers();
  return OUTAGES[option]!;
}

const steady = (from: number, to: number) =>
  Array.from({ length: (to - from) / 100 }, (_, n) => from + n * 100);

test('an outage is the longest time without a success', () => {
  expect(outage([-50, ...steady(0, 5_000)])).toBe('no time at all');
  expect(outage([...steady(0, 300), ...steady(1_300, 5_000)])).toBe('a while, but it recovers by itself');
  expect(outage(steady(2_500, 5_000))).toBe('a while, but it recovers by itself');
  expect(outage(steady(0, 1_000))).toBe('until the fault is undone');
  expect(outage([-100])).toBe('until the fault is undone');
});
