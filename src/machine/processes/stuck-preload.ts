/** Node loads this before a node's own code, so that dsc can ask where it's stuck. See stack/process/stuck.ts. */
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { THREAD_LIMITS } from '../address-space.ts';

const POLL_EVERY_MS = 50;
const SAMPLES = 4;
const SAMPLE_EVERY_MS = 5;

const STACK = `((limit) => {
  Error.stackTraceLimit = 100;
  const { stack } = new Error();
  Error.stackTraceLimit = limit;
  return stack;
})(Error.stackTraceLimit)`;

if (isMainThread) {
  const options = { workerData: { stuckFile: process.env.DSC_STUCK_FILE }, env: {}, execArgv: [] };
  new Worker(new URL(import.meta.url), { ...options, resourceLimits: THREAD_LIMITS })
    .on('error', () => {})
    .unref();
} else if (workerData?.stuckFile) {
  void serve(workerData.stuckFile);
}

async function serve(file: string): Promise<never> {
  for (; ; await pause(POLL_EVERY_MS)) {
    if (!existsSync(file)) continue;
    const calls = lastingCalls(await sampleMainThread());
    const lines = ['Stuck: this code keeps the node from doing anything else', ...calls];
    if (calls.length > 0) writeFileSync(`${file}.txt`, lines.join('\n'));
    rmSync(file, { force: true });
  }
}

/** The inspector interrupts a thread even in a loop. @returns stack traces, innermost call first */
async function sampleMainThread(): Promise<string[][]> {
  const { Session } = await import('node:inspector/promises');
  const session = new Session();
  session.connectToMainThread();
  // A request alone doesn't keep this thread running.
  const alive = setInterval(() => {}, POLL_EVERY_MS);
  const samples: string[][] = [];
  while (samples.length < SAMPLES) {
    const { result } = await session.post('Runtime.evaluate', { expression: STACK });
    samples.push(
      String(result.value)
        .match(/^ +at .*[\\/].*$/gm)
        ?.filter((call) => !/\bnode:/.test(call)) ?? [],
    );
    await pause(SAMPLE_EVERY_MS);
  }
  clearInterval(alive);
  session.disconnect();
  return samples;
}

/** The calls that don't return. Those inside them can be helpers that a loop uses. Empty if the thread is mostly idle. */
function lastingCalls(samples: readonly string[][]): string[] {
  const busy = samples.filter((calls) => calls.length > 0);
  if (busy.length <= SAMPLES / 2) return [];
  const functionOf = (call: string) => call.replace(/:\d+:\d+\)?$/, '');
  const lasts = (call: string) => busy.every((calls) => calls.map(functionOf).includes(functionOf(call)));
  return busy[0]!.filter(lasts);
}
