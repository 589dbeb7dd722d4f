import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { explainPause, PauseMonitor } from '../../../../../src/verify/context/pause-monitor.ts';

/** The two clocks, ms. */
const clocks = { steady: 0, wall: 1_800_000_000_000 };
let monitor: PauseMonitor;

beforeEach(() => {
  vi.spyOn(performance, 'now').mockImplementation(() => clocks.steady);
  vi.spyOn(Date, 'now').mockImplementation(() => clocks.wall);
  monitor = new PauseMonitor();
});

afterEach(() => {
  monitor.stop();
  vi.restoreAllMocks();
});

/** Advances the clocks and calls the monitor's next tick. */
function pass({ steady, wall = steady }: { steady: number; wall?: number }) {
  clocks.steady += steady;
  clocks.wall += wall;
  return monitor.longest;
}

test("ticks that are on time or a little late aren't a pause", () => {
  for (const steady of [20, 25, 20, 140, 20]) expect(pass({ steady })).toBeUndefined();
});

test('suspending dsc advances both clocks, and the longest pause is reported', () => {
  pass({ steady: 3_120 });
  pass({ steady: 900 });
  expect(monitor.longest).toEqual({ of: 'dsc', ms: 3_100 });
});

test('a sleeping machine advances only the wall clock', () => {
  const pause = pass({ steady: 20, wall: 40_020 });
  expect(pause).toEqual({ of: 'machine', ms: 40_000 });
  expect(explainPause(pause!)).toContain('jumped by 40.0 s');
});

test('if every tick is late, only a much longer gap is a pause', () => {
  for (let n = 0; n < 100; n++) pass({ steady: 150 });
  expect(pass({ steady: 600 })).toBeUndefined();
  expect(pass({ steady: 1_200 })).toMatchObject({ of: 'dsc' });
});
