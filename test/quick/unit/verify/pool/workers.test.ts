import { EventEmitter } from 'node:events';
import { Worker } from 'node:worker_threads';
import { expect, test, vi } from 'vitest';
import type { Setup, ToWorker } from '../../../../../src/verify/pool/jobs.ts';
import { Workers } from '../../../../../src/verify/pool/workers.ts';

const startThread = vi.hoisted(() => vi.fn<new () => object>());
vi.mock('../../../../../src/verify/pool/thread.ts', () => ({ Thread: startThread }));

const IDLE = { cpuMs: 0, mb: 0, event: 0 };
const JOB = { id: 'bad-day', seed: 1 };

/** Never finishes a job. */
class SilentThread extends EventEmitter {
  postMessage(_message: ToWorker): void {}

  usage = async () => IDLE;

  async terminate(): Promise<void> {
    this.emit('exit', 1);
  }
}

/** Passes each job at once, and says which code it had. */
class NamingThread extends SilentThread {
  #setup: unknown;

  override postMessage(message: ToWorker): void {
    if (message.type === 'setup') this.#setup = message.setup;
    if (message.type !== 'judge') return;
    const result = { outcome: { kind: 'passed', facts: [this.#setup] } };
    queueMicrotask(() => this.emit('message', { type: 'done', result }));
  }
}

/** Runs out of memory at its first message. A real thread's limit is several gigabytes. */
class HoardingThread extends Worker {
  constructor() {
    const hoards =
      "require('worker_threads').parentPort.on('message', () => { for (let all; ; ) all = { all }; })";
    super(hoards, { eval: true, resourceLimits: { maxOldGenerationSizeMb: 16 } });
  }

  usage = async () => IDLE;
}

/** One thread, with a job that it's running and another that's waiting for it. */
function busyWorkers() {
  startThread.mockReset().mockImplementation(SilentThread);
  const workers = new Workers(1);
  workers.setUp({} as Setup);
  const threads = startThread.mock.instances as SilentThread[];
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

test('a thread that runs out of memory costs only its verdict', async () => {
  startThread.mockReset().mockImplementation(HoardingThread);
  const workers = new Workers(1);
  workers.setUp({} as Setup);
  const { outcome } = await workers.judge(JOB).finally(() => workers.close());
  expect(outcome).toMatchObject({ reason: 'not-simulated', why: expect.stringContaining('more memory') });
});

test('other code alongside gets its own jobs, and no others', async () => {
  startThread.mockReset().mockImplementation(NamingThread);
  const workers = new Workers(1);
  workers.setUp('theirs' as never);
  const control = workers.alongside('ours' as never);
  const results = await Promise.all([workers, control, workers, control].map((each) => each.judge(JOB)));
  expect(results).toMatchObject(
    ['theirs', 'ours', 'theirs', 'ours'].map((code) => ({ outcome: { facts: [code] } })),
  );
  await workers.close();
});

test('only idle threads are handed over, and busy ones end', async () => {
  startThread.mockReset().mockImplementation(SilentThread);
  const workers = new Workers(2);
  workers.setUp({} as Setup);
  const running = workers.judge(JOB);
  const ends = (startThread.mock.instances as SilentThread[]).map((each) => vi.spyOn(each, 'terminate'));
  const ended = () => ends.filter(({ mock }) => mock.calls.length > 0).length;

  const heirs = workers.handOver(2);
  await expect(running).rejects.toThrow('a thread ended');
  await workers.close();
  expect([startThread.mock.instances.length, ended()]).toEqual([3, 1]);
  await heirs.close();
  expect(ended()).toBe(2);
});

test('closing rejects running, waiting, and later jobs', async () => {
  const { workers, running, waiting } = busyWorkers();
  await workers.close();
  expect(await running).toContain('a thread ended');
  expect(await waiting).toContain('closed');
  await expect(workers.judge(JOB)).rejects.toThrow('closed');
});
