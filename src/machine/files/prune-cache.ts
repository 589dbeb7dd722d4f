/** Keeps dsc's cache from growing forever. Whatever is removed here is made again when it's needed. */
import { existsSync, lstatSync, readdirSync, rmSync } from 'node:fs';
import { mkdir, readdir, realpath, stat, utimes, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { temporaryName } from './atomic-write.ts';
import { cacheFolders } from './cache-folder.ts';
import { move, removeFolder } from './files.ts';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

/** Downloading again needs a network, so an unused download is kept for the length of a school term, ms. */
const DOWNLOAD_KEPT_MS = 120 * DAY_MS;

/** These are tighter, because compiling a file again takes only a few ms. */
const COMPILED_LIMITS = { unusedMs: 30 * DAY_MS, bytes: 100 * 2 ** 20, files: 5_000 };

/** Python environments, mdBook, and the archives for Python in pages. */
const DOWNLOAD = /^(python-[\da-f-]+|mdbook-[\d.]+|pyodide)$/;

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

/** Keeps a download in the cache, no matter how long it goes unused. A read-only cache isn't an error. */
export async function pin(folder: string): Promise<void> {
  await writeFile(join(folder, PINNED), '').catch(() => {});
}

/**
 * Removes what hasn't been used for a long time. Does nothing if it has run within the last hour.
 * @param findInUse returns the names of the downloads that running nodes depend on; called only if one would be removed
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
  const last = await stat(file).catch(() => undefined);
  if (last && Math.abs(Date.now() - last.mtimeMs) < HOUR_MS) return false;
  await writeFile(file, new Date().toISOString());
  return true;
}

/** Keeps the files that were used last, up to the limits. With thousands of files, synchronous calls are much faster. */
function pruneCompiled(folder: string): void {
  const names = existsSync(folder) ? readdirSync(folder, { recursive: true, encoding: 'utf8' }) : [];
  const files: { path: string; size: number; usedAt: number }[] = [];
  for (const path of names.map((name) => join(folder, name))) {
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
  for (const folder of downloads.map((name) => join(cache, name))) {
    if (!(await isUnused(folder, findInUse))) continue;
    await mkdir(join(cache, TRASH), { recursive: true });
    await move(folder, join(cache, TRASH, temporaryName(basename(folder))));
  }
  await removeFolder(join(cache, TRASH));
}

/** @param folder can be a link to another download, and is then kept as long as that one is */
async function isUnused(folder: string, findInUse: () => Promise<readonly string[]>): Promise<boolean> {
  if (!existsSync(folder)) return true;
  const isOld = async () => Date.now() - (await stat(folder)).mtimeMs > DOWNLOAD_KEPT_MS;
  if (existsSync(join(folder, PINNED)) || !(await isOld())) return false;
  const inUse = await findInUse();
  // Another command might have begun to use it in the meantime.
  return !inUse.includes(basename(await realpath(folder))) && isOld();
}
