import { existsSync, rmSync } from 'node:fs';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createTemporaryFolder } from '../../src/machine/files/files.ts';
import { withLock } from '../../src/machine/files/lock.ts';

/** How long to wait while another test file makes the same thing, ms. */
const MADE_WITHIN_MS = 600_000;

/**
 * Returns a temporary folder that this process shares with its future child processes, such as Vitest's workers. It's
 * removed when the process that created it exits.
 */
export function sharedFolder(): string {
  if (process.env.TESTS_SHARED_FOLDER) return process.env.TESTS_SHARED_FOLDER;
  const folder = createTemporaryFolder('tests');
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  process.env.TESTS_SHARED_FOLDER = folder;
  return folder;
}

/**
 * Makes something only once for all test files of a run.
 * @param make fills an empty folder
 * @returns that folder, which tests mustn't change
 */
export async function madeOnce(name: string, make: (folder: string) => Promise<unknown>): Promise<string> {
  const home = join(sharedFolder(), name);
  const [folder, done] = [join(home, 'made'), join(home, 'done')];
  const makeIfMissing = async () => {
    if (existsSync(done)) return;
    await rm(folder, { recursive: true, force: true });
    await mkdir(folder);
    await make(folder);
    await writeFile(done, '');
  };
  await mkdir(home, { recursive: true });
  await withLock(home, `making ${name}`, makeIfMissing, { waitMs: MADE_WITHIN_MS });
  return folder;
}
