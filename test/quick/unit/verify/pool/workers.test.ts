import { EventEmitter } from 'node:events';
import { expect, test } from 'vitest';
import { LOCAL } from '../../../../../src/verify/local/platform.ts';
import type { Setup } from '../../../../../src/verify/pool/jobs.ts';
import { Workers } from '../../../../../src/verify/pool/workers.ts';

const JOB = { id: 'bad-day', seed: 1 };

/** Never finishes a job. */
class SilentThread extends EventEmitter {
  postMessage(): void {}

  async terminate(): Promise<void> {
    this.emit('exit', 1);
  }
}

/** One thread, with a job that it's running and another that's waiting for it. */
function busyWorkers() {
  const threads: SilentThread[] = [];
  const startThread = () => threads[threads.push(new SilentThread()) - 1]!;
  const workers = new Workers({ ...LOCAL, startThread }, 1);
  const messageOf = (job: Promise<unknown>) => job.catch((error: Error) => error.message);
  return { workers, threads, running: messageOf(workers.judge(JOB)), waiting: messageOf(workers.judge(JOB)) };
}

test('other code rejects the jobs that are waiting', async () => {
  const { workers, waiting } = busyWorkers();
  workers.setUp({} as Setup);
  expect(await waiting).toContain('other code');
  await workers.close();
});

test('a thread that exits rejects its job, and is replaced', async () => {
  const { workers, threads, running } = busyWorkers();
  threads[0]!.emit('exit', 0);
  expect(await running).toContain('a thread ended');
  expect(threads).toHaveLength(2);
  await workers.close();
});

test('closing rejects running, waiting, and later jobs', async () => {
  const { workers, running, waiting } = busyWorkers();
  await workers.close();
  expect(await running).toContain('a thread ended');
  expect(await waiting).toContain('closed');
  await expect(workers.judge(JOB)).rejects.toThrow('closed');
});
