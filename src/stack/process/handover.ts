/**
 * Machines that share a course folder share its disks, too, so only one of them can have nodes there at a time. A
 * stack's reaper holds a lock for as long as it lives. Once its records are removed, it kills its nodes and exits.
 */
import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { atomicWrite } from '../../machine/files/atomic-write.ts';
import { isOfThisMachine, removeFolder } from '../../machine/files/files.ts';
import { ifMissing } from '../../machine/files/if-missing.ts';
import { type LockOptions, withLock } from '../../machine/files/lock.ts';
import { DISKS_FOLDER } from '../runtime.ts';
import { filesIn } from './disks.ts';

/** If a machine was switched off, its lock goes quiet after a minute, so commands wait longer than that. */
export const DISKS_LOCK = {
  name: '.disks.lock',
  notice: 'Other nodes are still using the data in this folder.',
  waitMs: 75_000,
  optional: true,
} satisfies LockOptions;

/**
 * Removes every machine's process records, and returns once no other machine can write to the disks. Kill this
 * machine's processes first.
 * @throws UserError `workspace-busy` if another machine's nodes keep running
 */
export async function takeOverDisks(home: string): Promise<void> {
  const owners = await readdir(join(home, 'run')).catch(ifMissing([]));
  await removeFolder(join(home, 'run'));
  if (existsSync(join(home, DISKS_LOCK.name))) await withLock(home, 'stop', async () => {}, DISKS_LOCK);
  if (owners.every(isOfThisMachine)) return;
  // A machine that was asleep has lost the lock, but its nodes still have their files open when it wakes up.
  const disks = join(home, DISKS_FOLDER);
  for await (const [path, content] of filesIn(disks)) await atomicWrite(join(disks, path), content);
}
