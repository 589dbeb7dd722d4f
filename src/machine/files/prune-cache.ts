/** Keeps dsc's cache from growing forever. Whatever is removed here is made again when it's needed. */

import { hash } from 'node:crypto';
import { existsSync, lstatSync, rmSync } from 'node:fs';
import { mkdir, readdir, realpath, rm, stat, utimes, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import * as v from 'valibot';
import { temporaryName } from './atomic-write.ts';
import { cacheFolders } from './cache-folder.ts';
import { move, removeFolder } from './files.ts';
import { ifMissing } from './if-missing.ts';
import { filesIn } from './inventory.ts';
import { readCache } from './json-file.ts';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

/** Downloading again needs a network, so an unused download is kept for the length of a school term, ms. */
const DOWNLOAD_KEPT_MS = 120 * DAY_MS;

/** After a `requirements.txt` has changed, its old environment is kept for this long, in case the change is undone, ms. */
const UNNEEDED_KEPT_MS = DAY_MS;

/** These are tighter, because compiling a file again takes only a few ms. */
const COMPILED_LIMITS = { unusedMs: 30 * DAY_MS, bytes: 100 * 2 ** 20, files: 5_000 };

/** Python environments and mdBook. */
const DOWNLOAD = /^(python-[\da-f-]+|mdbook-[\d.]+)$/;

/** The Python environments for learners' own lists of packages. */
const FOR_A_LIST = /^python-[\da-f]+-[\da-f]+$/;

/** A folder with a `Need` for each such list. */
const NEEDS = 'needs';

type Need = v.InferOutput<typeof NeedSchema>;

const NeedSchema = v.object({
  /** The path of a `requirements.txt`. */
  list: v.string(),
  /** The name of its environment. */
  download: v.string(),
});

/** A file that's written each time the cache is pruned. */
const PRUNED = 'pruned';

/** A download that contains this file is never removed. */
const PINNED = 'pinned';

/** Downloads are moved here before they're deleted, so that no command finds half of one. */
const TRASH = 'trash';

/** Notes that a download in the cache is still needed. A read-only cache isn't an error. */
export async function markUsed(folder: string): Promise<void> {
  const now = new Date();
  await utimes(folder, now, now).catch(() => {});
}

/**
 * Notes which environment a list of packages needs now, in place of the one before. A read-only cache isn't an error.
 * @param list the path of a `requirements.txt`
 * @param folder the environment; undefined if the list needs none of its own
 */
export async function markNeededBy(list: string, folder: string | undefined): Promise<void> {
  const name = hash('sha256', list).slice(0, 16);
  for (const file of cacheFolders(NEEDS, name)) await rm(file, { force: true }).catch(() => {});
  if (folder === undefined) return;
  const need: Need = { list, download: basename(await realpath(folder)) };
  const needs = join(dirname(folder), NEEDS);
  await mkdir(needs, { recursive: true }).catch(() => {});
  await writeFile(join(needs, name), JSON.stringify(need)).catch(() => {});
}

/** Whether `pin` was called for this download. */
export function isPinned(folder: string): boolean {
  return existsSync(join(folder, PINNED));
}

/** Keeps a download in the cache, no matter how long it goes unused. A read-only cache isn't an error. */
export async function pin(folder: string): Promise<void> {
  await writeFile(join(folder, PINNED), '').catch(() => {});
}

/**
 * Removes what hasn't been used for a long time. Does nothing if it has run within the last hour.
 * @param findInUse returns the names of the downloads that this dsc or running nodes need; called only if one would be removed
 */
export async function pruneCache(findInUse: () => Promise<readonly string[]>): Promise<void> {
  for (const cache of cacheFolders()) {
    try {
      if (!(await takeTurn(cache))) continue;
      pruneCompiled(join(cache, 'compiled'));
      await pruneDownloads(cache, findInUse);
    } catch (error) {
      // The cache is missing or read-only, or another command is changing it. The command itself has succeeded.
      if (!(error as NodeJS.ErrnoException).syscall) throw error;
    }
  }
}

/** @returns false if the cache was pruned within the last hour; otherwise, records that it's being pruned now */
async function takeTurn(cache: string): Promise<boolean> {
  const file = join(cache, PRUNED);
  const last = await stat(file).catch(ifMissing(undefined));
  if (last && Math.abs(Date.now() - last.mtimeMs) < HOUR_MS) return false;
  await writeFile(file, new Date().toISOString());
  return true;
}

/** Keeps the files that were used last, up to the limits. With thousands of files, synchronous calls are much faster. */
function pruneCompiled(folder: string): void {
  if (!lstatSync(folder, { throwIfNoEntry: false })?.isDirectory()) return;
  const files: { path: string; size: number; usedAt: number }[] = [];
  for (const path of filesIn(folder)) {
    const found = lstatSync(path, { throwIfNoEntry: false });
    if (found?.isFile())
      files.push({ path, size: found.size, usedAt: Math.max(found.atimeMs, found.mtimeMs) });
  }
  files.sort((one, other) => other.usedAt - one.usedAt);
  let bytes = 0;
  for (const [index, { path, size, usedAt }] of files.entries()) {
    bytes += size;
    const fits = index < COMPILED_LIMITS.files && bytes <= COMPILED_LIMITS.bytes;
    if (!fits || Date.now() - usedAt > COMPILED_LIMITS.unusedMs) rmSync(path, { force: true });
  }
}

async function pruneDownloads(cache: string, findInUse: () => Promise<readonly string[]>): Promise<void> {
  const downloads = (await readdir(cache)).filter((name) => DOWNLOAD.test(name));
  const needed = await findNeeded(cache);
  for (const folder of downloads.map((name) => join(cache, name))) {
    if (!(await isUnused(folder, needed, findInUse))) continue;
    await mkdir(join(cache, TRASH), { recursive: true });
    await move(folder, join(cache, TRASH, temporaryName(basename(folder))));
  }
  await removeFolder(join(cache, TRASH));
}

/** The names of the environments that lists of packages need. Forgets the lists that no longer exist. */
async function findNeeded(cache: string): Promise<string[]> {
  const needed: string[] = [];
  for (const name of await readdir(join(cache, NEEDS)).catch(ifMissing([]))) {
    const file = join(cache, NEEDS, name);
    const need = await readCache(file, NeedSchema);
    if (need && existsSync(need.list)) needed.push(need.download);
    else await rm(file, { force: true });
  }
  return needed;
}

/** @param folder can be a link to another download, and is then kept as long as that one is */
async function isUnused(
  folder: string,
  needed: readonly string[],
  findInUse: () => Promise<readonly string[]>,
): Promise<boolean> {
  if (!existsSync(folder)) return true;
  const name = basename(await realpath(folder));
  const keptMs = FOR_A_LIST.test(name) ? UNNEEDED_KEPT_MS : DOWNLOAD_KEPT_MS;
  const isOld = async () => Date.now() - (await stat(folder)).mtimeMs > keptMs;
  if (isPinned(folder) || needed.includes(name) || !(await isOld())) return false;
  const inUse = await findInUse();
  // Another command might have begun to use it in the meantime.
  return !inUse.includes(name) && isOld();
}
