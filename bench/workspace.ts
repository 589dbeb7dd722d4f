import { spawnSync } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { packagePath } from '../src/machine/package-root.ts';

export const DSC = packagePath('bin/dsc.js');

/** Runs `work` in a course folder where this session has been started. */
export async function inWorkspace<T>(
  { session = 1, lang = 'ts', runtime }: { session?: number; lang?: string; runtime: string },
  work: (workspace: string) => Promise<T>,
): Promise<T> {
  const workspace = await mkdtemp(join(tmpdir(), 'dsc-bench-'));
  const choices = ['--lang', lang, '--runtime', runtime, '--dir', workspace];
  try {
    timed(process.execPath, [DSC, 'start', String(session), ...choices, '--yes', '--no-book', '--json']);
    return await work(workspace);
  } finally {
    spawnSync(process.execPath, [DSC, 'stop', '--wipe'], { cwd: workspace });
    await rm(workspace, { recursive: true, force: true });
  }
}

/** Runs a program. @returns its wall time, ms @throws Error if it fails */
export function timed(command: string, args: string[], cwd = tmpdir()): number {
  const began = performance.now();
  const { status, stderr, stdout } = spawnSync(command, args, { encoding: 'utf8', cwd });
  if (status !== 0)
    throw new Error(`${args.join(' ')} ended with ${status}: ${stderr} ${stdout.slice(-2000)}`);
  return performance.now() - began;
}
