/** Writes a class's reports. The instructor can edit them between runs, and even during one. */
import { hash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, readFile, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import * as v from 'valibot';
import { Backup } from '../course/workspace/backup.ts';
import { atomicWrite } from '../machine/files/atomic-write.ts';
import { readCache } from '../machine/files/json-file.ts';
import type { Grades } from './grades.ts';
import { reportsOf } from './reports.ts';

/** The hash of each report as dsc last wrote it, by its path. Without this file, every report counts as edited. */
const HASHES_FILE = '.dsc-written.json';
const HashesSchema = v.record(v.string(), v.optional(v.string()));

/**
 * Writes the reports that are missing, or that have something new to say. Of any file that isn't as dsc wrote it, it
 * first keeps a copy.
 * @param onCopy called with the absolute path of each copy
 */
export async function writeReports(
  folder: string,
  grades: Grades,
  onCopy: (copy: string) => void,
): Promise<void> {
  const written = (await readCache(join(folder, HASHES_FILE), HashesSchema)) ?? {};
  const backup = new Backup(folder);
  for (const [path, text] of reportsOf(grades)) {
    const file = join(folder, path);
    const wanted = text && hash('sha256', text);
    if (wanted === written[path] && existsSync(file)) continue;
    const present = existsSync(file) ? hash('sha256', await readFile(file)) : undefined;
    if (present && present !== written[path] && present !== wanted) onCopy(await backup.copy(path));
    await mkdir(dirname(file), { recursive: true });
    await (text === undefined ? rm(file, { force: true }) : atomicWrite(file, text));
    written[path] = wanted;
    // The next file can fail, as it does on Windows while it's open in Excel.
    await atomicWrite(join(folder, HASHES_FILE), JSON.stringify(written));
  }
}
