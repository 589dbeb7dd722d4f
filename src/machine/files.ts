import { mkdtempSync, realpathSync } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { isWindows } from './system.ts';

/*
 * Windows refuses to rename or delete a file while another program has it open. Virus scanners and search
 * indexers open every new file for a moment, and so do other dsc commands.
 */
const IN_USE = ['EPERM', 'EACCES', 'EBUSY', 'ENOTEMPTY'];
/** How often to try again. Each wait is `RETRY_MS` longer than the one before, which adds up to about 2 s. */
const RETRIES = isWindows ? 20 : 0;
const RETRY_MS = 10;

/**
 * Creates a temporary folder that only this user can open.
 * @returns its path without symbolic links, which is how Node and esbuild report the files in it
 */
export function createTemporaryFolder(purpose: string): string {
  return realpathSync.native(mkdtempSync(join(tmpdir(), `dsc-${purpose}-`)));
}

/** Renames a file or a folder. A file replaces the one that's already there. */
export function move(from: string, to: string): Promise<void> {
  return onceUnused(() => rename(from, to));
}

/** Deletes a folder and everything in it, if it exists. */
export function removeFolder(folder: string): Promise<void> {
  return onceUnused(() => rm(folder, { recursive: true, force: true }));
}

async function onceUnused(change: () => Promise<void>): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await change();
    } catch (error) {
      if (attempt > RETRIES || !IN_USE.includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
      await pause(attempt * RETRY_MS);
    }
  }
}
