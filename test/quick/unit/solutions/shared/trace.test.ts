import { expect, onTestFinished, test, vi } from 'vitest';
import type { Config } from '../../../../../solutions/shared/config.ts';
import { Trace } from '../../../../../solutions/shared/trace.ts';

test("a trace's times follow the wall clock after sleep, and after it's set back, and keep their decimals", () => {
  onTestFinished(() => void vi.restoreAllMocks());
  const trace = new Trace({ nodeId: 'node1', trace: 'json' } as Config);
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  vi.spyOn(performance, 'timeOrigin', 'get').mockReturnValue(0);
  const tracedAt = (wall: number, monotonic: number) => {
    vi.spyOn(Date, 'now').mockReturnValue(wall);
    vi.spyOn(performance, 'now').mockReturnValue(monotonic);
    trace.event('state', {});
    return JSON.parse(String(write.mock.lastCall![0])).ts;
  };
  expect(tracedAt(10, 10.25)).toBe(10.25);
  expect(tracedAt(3_600_020, 20)).toBe(3_600_020);
  expect(tracedAt(3_600_020, 20.5)).toBe(3_600_020.5);
  expect(tracedAt(30, 30)).toBe(30);
});
