/** Deletes the learner's data and settings, on processes and in Docker. Remove their nodes first. */
import { readdir } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { projectName } from '../course/workspace/workspace.ts';
import { rethrowIfBug } from '../machine/bugs.ts';
import { removeFolder } from '../machine/files/files.ts';
import { ifMissing } from '../machine/files/if-missing.ts';
import { onEngine } from './docker/errors.ts';
import type { ProjectVolume } from './docker/remove.ts';
import { lastStartFile, readLastStart } from './last-start.ts';
import { knownFolders } from './registry.ts';
import { removeRemains } from './remove-stacks.ts';
import { DISKS_FOLDER, type Disk, diskFolder } from './runtime.ts';

type IsWiped = (volume: ProjectVolume) => boolean;

const STILL_IN_DOCKER =
  'The data in Docker is still there, because no engine is responding. Start Docker, and try again.';

/**
 * Deletes some disks of a project.
 * @returns a sentence if its data is out of reach
 */
export function wipeDisks(
  home: string,
  project: string,
  disks: readonly Disk[],
): Promise<string | undefined> {
  return wipe(home, disks, (volume) => volume.project === project && disks.includes(volume.disk));
}

/**
 * Deletes all disks of a course folder, and the volumes that Compose has made for it.
 * @returns like `wipeDisks`
 */
export async function wipeFolder(home: string): Promise<string | undefined> {
  const names = await readdir(join(home, DISKS_FOLDER)).catch(ifMissing([]));
  const disks = names.map((name) => basename(name, '.json') as Disk);
  const prefix = projectName(dirname(home), '');
  return wipe(home, disks, ({ project }) => project.startsWith(prefix));
}

/**
 * Does that for every course folder on this machine, and deletes the volumes of those that no longer exist.
 * @returns like `wipeDisks`
 */
export async function wipeEverything(): Promise<string | undefined> {
  const folders = await knownFolders();
  let stays: string | undefined;
  for (const home of folders.flatMap((folder) => folder.home ?? [])) {
    // Another machine might have nodes there.
    await removeRemains(home);
    stays = (await wipeFolder(home)) ?? stays;
  }
  const isOurs: IsWiped = ({ project, isOwn }) =>
    isOwn || folders.some(({ prefix }) => project.startsWith(prefix));
  await removeVolumes(isOurs, 'any-machine');
  return stays;
}

/** A disk that's out of reach keeps its settings, so that the next wipe knows about it. */
async function wipe(home: string, disks: readonly Disk[], isWiped: IsWiped): Promise<string | undefined> {
  const starts = await Promise.all(disks.map((disk) => readLastStart(home, disk).catch(rethrowIfBug)));
  const inDocker = disks.filter((_, index) => starts[index]?.runtime === 'docker');
  const hasEngine = await removeVolumes(isWiped, inDocker.length > 0 ? 'any-machine' : 'this-machine');
  const outOfReach = hasEngine ? [] : inDocker;
  for (const disk of disks) {
    await removeFolder(join(home, diskFolder(disk)));
    if (!outOfReach.includes(disk)) await removeFolder(lastStartFile(home, disk));
  }
  return outOfReach.length > 0 ? STILL_IN_DOCKER : undefined;
}

/** @returns false if no engine responds */
async function removeVolumes(isWiped: IsWiped, on: 'this-machine' | 'any-machine'): Promise<boolean> {
  const { findEngine } = await import('./docker/engine.ts');
  const engine = await findEngine(process.env, on);
  if (!engine.found) return false;
  const docker = await import('./docker/remove.ts');
  await onEngine("deleting the nodes' data", () => docker.removeVolumes(engine, isWiped));
  return true;
}
