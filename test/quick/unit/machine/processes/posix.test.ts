import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, onTestFinished, test } from 'vitest';
import { inspectPs, memoryInPs } from '../../../../../src/machine/processes/posix.ts';
import { isWindows } from '../../../../../src/machine/system.ts';

test.runIf(!isWindows)('ps tells whether a process is running, paused, or gone', { tags: 'ps' }, async () => {
  const child = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)']);
  onTestFinished(() => void child.kill('SIGKILL'));
  const inspect = () => inspectPs(child.pid!);
  const { state, startedAt } = inspect()!;
  expect(state).toBe('running');
  expect(startedAt).toMatch(/^\w{3}-\w{3}(-\d+){5}$/);

  child.kill('SIGSTOP');
  await expect.poll(inspect).toEqual({ state: 'paused', startedAt });
  child.kill('SIGCONT');
  await expect.poll(inspect).toEqual({ state: 'running', startedAt });

  child.kill('SIGKILL');
  await once(child, 'exit');
  expect(inspect()).toBeUndefined();
});

test.runIf(!isWindows)('ps tells how many bytes each process uses', { tags: 'ps' }, async () => {
  const gone = spawn(process.execPath, ['-e', '']);
  await once(gone, 'exit');
  const [none, own] = await memoryInPs([gone.pid!, process.pid].map((pid) => ({ pid, startedAt: '' })));
  expect(none).toBe(0);
  expect(own! / process.memoryUsage.rss()).toBeCloseTo(1, 0);
});
