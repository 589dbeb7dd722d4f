import { cp } from 'node:fs/promises';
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
  await cp(original, folder, { recursive: true, verbatimSymlinks: true });
  return folder;
}
