import { cpSync } from 'node:fs';
import { ExitCode } from '../../src/machine/user-error.ts';
import { dsc } from './dsc.ts';
import { madeOnce } from './made-once.ts';

/**
 * Fills a folder as `dsc start` does, but without nodes. It's a copy of one that the real command has made.
 * @param words what follows `dsc start`
 * @returns the folder
 */
export async function courseIn(folder: string, ...words: string[]): Promise<string> {
  const original = await madeOnce(`course ${words.join(' ')}`, async (made) => {
    const { exitCode, stderr } = await dsc(['start', ...words, '--yes', '--runtime', 'process'], made);
    await dsc(['stop', '--wipe'], made);
    if (exitCode !== 0) throw new Error(stderr);
  });
  return copy(original, folder);
}

/**
 * Like `courseIn`, after `dsc oncall` for that session.
 * @param flags for `dsc start`
 */
export async function courseOnCallIn(folder: string, session: string, ...flags: string[]): Promise<string> {
  const original = await madeOnce(`on call ${[session, ...flags].join(' ')}`, async (made) => {
    const { exitCode, stderr } = await dsc(['oncall', session], await courseIn(made, session, ...flags));
    // A new incident isn't reproduced yet.
    if (exitCode !== ExitCode.checksFailed) throw new Error(stderr);
  });
  return copy(original, folder);
}

function copy(original: string, folder: string): string {
  // The version with promises takes eight times as long.
  cpSync(original, folder, { recursive: true, verbatimSymlinks: true });
  return folder;
}
