import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, onTestFinished } from 'vitest';
import { identify } from '../../src/machine/processes/processes.ts';

/** It blocks its event loop, which is where Node collects its children. */
const PARENT = `fs.writeSync(1, String(child_process.spawn(process.execPath, ['--version']).pid));
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);`;

/** @returns the id of a process that has ended, and that nothing collects before the test ends */
export async function zombie(): Promise<number> {
  const parent = spawn(process.execPath, ['--eval', PARENT]);
  onTestFinished(() => void parent.kill('SIGKILL'));
  const pid = Number(await once(parent.stdout, 'data'));
  await expect.poll(() => identify(pid)).toBeUndefined();
  return pid;
}
