import { PassThrough } from 'node:stream';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Interruption } from '../../../../../src/cli/program/interruption.ts';

const HANDLED = ['SIGINT', 'SIGTERM', 'SIGHUP', 'uncaughtException'] as const;

test('only a second Ctrl-C, well after the first, ends dsc immediately', () => {
  const before = HANDLED.map((name) => process.listeners(name as 'SIGINT'));
  const exit = vi.spyOn(process, 'exit').mockReturnValue(undefined as never);
  vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => {
    vi.useRealTimers();
    vi.restoreAllMocks();
    for (const [index, name] of HANDLED.entries()) {
      const added = process
        .listeners(name as 'SIGINT')
        .filter((listener) => !before[index]!.includes(listener));
      for (const listener of added) process.off(name, listener);
    }
  });
  const { signal } = new Interruption(new PassThrough(), new PassThrough());
  process.emit('SIGINT');
  expect(signal.aborted).toBe(true);
  for (const name of ['SIGINT', 'SIGHUP', 'SIGTERM'] as const) process.emit(name);
  vi.advanceTimersByTime(5_000);
  for (const name of ['SIGHUP', 'SIGTERM'] as const) process.emit(name);
  expect(exit).not.toHaveBeenCalled();
  process.emit('SIGINT');
  expect(exit).toHaveBeenCalledWith(130);
});
