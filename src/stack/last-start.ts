/** How nodes last ran on one of the learner's disks. Unlike a stack's record, this stays until the disk is wiped. */
import { mkdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import * as v from 'valibot';
import { rethrowIfBug } from '../machine/bugs.ts';
import { atomicWrite } from '../machine/files/atomic-write.ts';
import { readRecord } from '../machine/files/json-file.ts';
import { DISKS_FOLDER, type Disk, RuntimeNameSchema } from './runtime.ts';

export type LastStart = v.InferOutput<typeof LastStartSchema>;

const SettingsSchema = v.record(v.string(), v.string());

export const LastStartSchema = v.object({
  runtime: RuntimeNameSchema,
  /** The `folderIdentity` of the home folder. Volumes don't follow a folder that's copied. */
  folder: v.string(),
  /** See `Stack.settings`. */
  settings: SettingsSchema,
  /** For each service, the settings that a restart has changed since. */
  nodeSettings: v.record(v.string(), SettingsSchema),
});

export function lastStartFile(home: string, disk: Disk): string {
  return join(home, DISKS_FOLDER, `${disk}.json`);
}

/**
 * @returns undefined if no nodes have run on this disk since it was wiped
 * @throws UserError `settings-damaged`
 */
export function readLastStart(home: string, disk: Disk): Promise<LastStart | undefined> {
  return readRecord(lastStartFile(home, disk), LastStartSchema, {
    code: 'settings-damaged',
    fix: 'Delete that file. Your nodes then start with their data, and the default settings.',
  });
}

export async function writeLastStart(home: string, disk: Disk, start: LastStart): Promise<void> {
  const earlier = await readLastStart(home, disk).catch(rethrowIfBug);
  if (isDeepStrictEqual(start, earlier)) return;
  const file = lastStartFile(home, disk);
  await mkdir(dirname(file), { recursive: true });
  await atomicWrite(file, `${JSON.stringify(start, null, 2)}\n`);
}
