/** Deletes the learner's data and settings, on processes and in Docker. Remove their nodes first. */
import { readdir, rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { projectName } from '../course/workspace/workspace.ts';
import { rethrowIfBug } from '../machine/bugs.ts';
import { removeFolder } from '../machine/files/files.ts';
import { ifMissing } from '../machine/files/if-missing.ts';
import type { ProjectVolume } from './docker/disks.ts';
import { onEngine } from './docker/errors.ts';
import { lastStartFile, readLastStart } from './last-start.ts';
import { knownFolders } from './registry.ts';
import { removeRemains } from './remove-stacks.ts';
import { DISKS_FOLDER, type Disk, diskFolder } from './runtime.ts';

const STILL_IN_DOCKER =
  'The data in Docker is still there, because no engine is responding. Start Docker, and run this again.';

/**
 * Deletes one disk of a project.
 * @returns a sentence if its data is out of reach
 */
export async function wipeDisk(home: string, project: string, disk: Disk): Promise<string | undefined> {
  const hasEngine = await removeVolumes((volume) => volume.project === project && volume.disk === disk);
  const stays = !hasEngine && (await wasInDocker(home, disk));
  await removeFolder(join(home, diskFolder(disk)));
  await rm(lastStartFile(home, disk), { force: true });
  return stays ? STILL_IN_DOCKER : undefined;
}

/**
 * Deletes all disks of a course folder, and the volumes that Compose has made for it. A disk that's out of reach keeps
 * its settings.
 * @returns like `wipeDisk`
 */
export async function wipeFolder(home: string): Promise<string | undefined> {
  const prefix = projectName(dirname(home), '');
  const hasEngine = await removeVolumes(({ project }) => project.startsWith(prefix));
  await removeFolder(join(home, diskFolder('compose')));
  let stays = false;
  for (const name of await readdir(join(home, DISKS_FOLDER)).catch(ifMissing([]))) {
    const isOutOfReach =
      !hasEngine && name.endsWith('.json') && (await wasInDocker(home, basename(name, '.json') as Disk));
    if (isOutOfReach) stays = true;
    else await removeFolder(join(home, DISKS_FOLDER, name));
  }
  if (!stays) await removeFolder(join(home, DISKS_FOLDER));
  return stays ? STILL_IN_DOCKER : undefined;
}

/**
 * Does that for every course folder on this machine, and deletes the volumes of those that no longer exist.
 * @returns like `wipeDisk`
 */
export async function wipeEverything(): Promise<string | undefined> {
  const folders = await knownFolders();
  let stays: string | undefined;
  for (const home of folders.flatMap((folder) => folder.home ?? [])) {
    // Another machine might have nodes there.
    await removeRemains(home);
    stays = (await wipeFolder(home)) ?? stays;
  }
  await removeVolumes(
    ({ project, isOwn }) => isOwn || folders.some(({ prefix }) => project.startsWith(prefix)),
  );
  return stays;
}

async function wasInDocker(home: string, disk: Disk): Promise<boolean> {
  return (await readLastStart(home, disk).catch(rethrowIfBug))?.runtime === 'docker';
}

/** @returns false if no engine responds */
async function removeVolumes(isWiped: (volume: ProjectVolume) => boolean): Promise<boolean> {
  const { findEngine } = await import('./docker/engine.ts');
  const engine = await findEngine(process.env);
  if (!engine.found) return false;
  const { removeVolumes } = await import('./docker/disks.ts');
  await onEngine("deleting the nodes' data", () => removeVolumes(engine, isWiped));
  return true;
}
