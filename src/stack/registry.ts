import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, rm, stat } from 'node:fs/promises';
import { uptime } from 'node:os';
import { basename, dirname, join } from 'node:path';
import * as v from 'valibot';
import { projectName } from '../course/workspace/workspace.ts';
import { rethrowIfBug } from '../machine/bugs.ts';
import { atomicWrite } from '../machine/files/atomic-write.ts';
import { cacheFolder, cacheFolders } from '../machine/files/cache-folder.ts';
import { folderIdentity } from '../machine/files/files.ts';
import { readCache } from '../machine/files/json-file.ts';
import { until } from '../machine/wait.ts';
import { PlacementSchema, RuntimeNameSchema } from './runtime.ts';

/** How long to wait for a damaged entry to be corrected, in ms. */
const CORRECTED_WITHIN_MS = 1_500;

/** A stack in any workspace on this machine. The registry lets `dsc stop --all` find it from anywhere. */
export type RegisteredStack = v.InferOutput<typeof RegisteredStackSchema>;

const RegisteredStackSchema = v.object({
  project: v.string(),
  home: v.string(),
  /** Identity of the home folder, because another folder might have its path by now. */
  folder: v.string(),
  runtime: RuntimeNameSchema,
});

/** The part of a stack's record that says which ports it needs. */
const AddressesSchema = v.object({
  placement: PlacementSchema,
  ownUrls: v.optional(PlacementSchema.entries.nodes),
});

/** A course folder that has had nodes on this machine, and might still have their data. */
export interface KnownFolder {
  /** How the names of its Compose projects begin. */
  prefix: string;
  /** Undefined if the folder has been deleted or moved since. */
  home: string | undefined;
}

/** Registers a stack, or corrects its entry. */
export function registerStack(stack: Omit<RegisteredStack, 'folder'>): Promise<void> {
  const file = cacheFolder('stacks', `${stack.project}.json`);
  return writeEntry(file, { ...stack, folder: folderIdentity(stack.home) });
}

export async function unregisterStack(project: string): Promise<void> {
  for (const file of cacheFolders('stacks', `${project}.json`)) await rm(file, { force: true });
}

/**
 * Every stack that was created on this machine and hasn't been removed. Processes exit when their home folder
 * disappears, but containers keep running after it's deleted or moved.
 */
export async function registeredStacks(): Promise<RegisteredStack[]> {
  const folders = cacheFolders('stacks').map(async (folder) => {
    // Most of the possible caches don't exist, and some belong to other users.
    const files = await readdir(folder).catch(() => []);
    return files.filter((name) => name.endsWith('.json')).map((name) => join(folder, name));
  });
  const entries = (await Promise.all(folders)).flat();
  const stacks: RegisteredStack[] = [];
  for (const file of entries) {
    // For a stack of processes, the reaper corrects a damaged entry. dsc finds containers by their labels.
    const corrected = { withinMs: CORRECTED_WITHIN_MS, what: file };
    const read = async () => (await readEntry(file)) ?? !existsSync(file);
    const stack = await until(read, corrected).catch(rethrowIfBug);
    if (stack === true) continue;
    // In a read-only cache, a stale entry stays, and is skipped each time.
    if (stack && (stack.runtime === 'docker' || isInPlace(stack))) stacks.push(stack);
    else await rm(file, { force: true }).catch(() => {});
  }
  // A stack is in two folders if the user's cache became read-only after the stack started.
  return [...new Map(stacks.map((stack) => [stack.project, stack])).values()];
}

/** Whether the stack's home is still where it was registered. */
export function isInPlace({ home, folder }: RegisteredStack): boolean {
  return folderIdentity(home) === folder;
}

/**
 * The ports of all nodes in all stacks on this machine. A dead node's port looks free, but another stack that
 * took it would receive that node's messages.
 */
export async function reservedPorts(): Promise<ReadonlySet<number>> {
  const ports = new Set<number>();
  const machineStarted = Date.now() - uptime() * 1000;
  for (const { home } of await registeredStacks()) {
    const file = join(home, 'stack.json');
    // Another course folder's problems mustn't stop this one.
    const written = await stat(file).catch(() => undefined);
    // No node outlives a restart of the machine.
    if (!written || written.mtimeMs < machineStarted) continue;
    const { placement, ownUrls } = (await readCache(file, AddressesSchema)) ?? {};
    const urls = [placement?.nodes, ownUrls].flatMap((each) => Object.values(each ?? {}));
    for (const url of urls) ports.add(Number(new URL(url).port));
  }
  return ports;
}

/** Lets `dsc stop --all --wipe` find a course folder's data after its nodes have stopped. */
export function registerFolder(home: string): Promise<void> {
  return writeEntry(cacheFolder('folders', projectName(dirname(home), '')), { home });
}

export async function knownFolders(): Promise<KnownFolder[]> {
  const prefixes = await readdir(cacheFolder('folders')).catch(() => []);
  const folders = prefixes.map(async (prefix) => {
    const home = (await readCache(cacheFolder('folders', prefix), v.object({ home: v.string() })))?.home;
    return { prefix, home: home && projectName(dirname(home), '') === prefix ? home : undefined };
  });
  return Promise.all(folders);
}

async function writeEntry(file: string, entry: object): Promise<void> {
  const text = `${JSON.stringify(entry)}\n`;
  // An entry that can't be read is replaced.
  if ((await readFile(file, 'utf8').catch(() => undefined)) === text) return;
  await mkdir(dirname(file), { recursive: true });
  await atomicWrite(file, text);
}

async function readEntry(file: string): Promise<RegisteredStack | undefined> {
  const stack = await readCache(file, RegisteredStackSchema);
  return stack?.project === basename(file, '.json') ? stack : undefined;
}
