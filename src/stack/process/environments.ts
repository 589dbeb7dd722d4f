/** Which Python environments the nodes on this machine run in, so that pruning the cache leaves those alone. */
import { mkdir, readdir, realpath, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { registeredStacks } from '../registry.ts';

/** @param home the stack's folder @param environment a folder in dsc's cache */
export async function recordEnvironment(home: string, environment: string): Promise<void> {
  await mkdir(recordsFolder(home), { recursive: true });
  await writeFile(join(recordsFolder(home), basename(await realpath(environment))), '');
}

/** The names of the environments of all stacks that haven't been stopped. A dead node needs its own to restart. */
export async function environmentsInUse(): Promise<string[]> {
  // A stack's folder can be gone, or on a drive that's no longer there.
  const lists = (await registeredStacks()).map(({ home }) => readdir(recordsFolder(home)).catch(() => []));
  return (await Promise.all(lists)).flat();
}

/** Stopping the stack removes `run/`. */
function recordsFolder(home: string): string {
  return join(home, 'run', 'environments');
}
