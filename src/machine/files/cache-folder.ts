import { lstatSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { isAbsolute, join } from 'node:path';
import { homeFolder, userName } from '../this-user.ts';
import { UserError } from '../user-error.ts';
import { createTemporaryFolder } from './files.ts';

/** A folder for code that's older than this was left behind by a crash, ms. */
const ABANDONED_AFTER_MS = 7 * 24 * 3_600_000;

/** Whether each folder is writable. Each is tried only once. */
const found = new Map<string, boolean>();

let notice: string | undefined;

/**
 * The folder for files that don't belong to any workspace: the user's cache, or a temporary folder if that isn't writable.
 * @throws UserError `no-cache` if neither works
 */
export function cacheFolder(...parts: string[]): string {
  const usual = usualFolder();
  return join(usual && isWritable(usual) ? usual : replacement(usual), ...parts);
}

/**
 * This path in the user's cache and in the temporary folder, because earlier commands might have used either
 * one.
 */
export function cacheFolders(...parts: string[]): string[] {
  const folders = [usualFolder(), ...[temporaryFolder()].filter(isOwn)];
  return folders.filter((folder) => folder !== undefined).map((folder) => join(folder, ...parts));
}

/** Where Node keeps dsc's compiled code, as bin/dsc.js has told it. Without a cache of the user's own, nowhere. */
export function compileCache(): string | undefined {
  const usual = usualFolder();
  return usual && join(usual, 'compiled');
}

/**
 * Creates a temporary folder for code that dsc bundles or runs. It's in the cache, because Node and esbuild
 * look for packages and settings in every parent folder, and anyone can put those in /tmp.
 * @returns its path without symbolic links
 * @throws UserError `no-cache`
 */
export function createCodeFolder(purpose: string): string {
  const parent = cacheFolder('code');
  mkdirSync(parent, { recursive: true, mode: 0o700 });
  for (const folder of readdirSync(parent).map((name) => join(parent, name))) {
    const changedAt = lstatSync(folder, { throwIfNoEntry: false })?.mtimeMs ?? Infinity;
    if (Date.now() - changedAt > ABANDONED_AFTER_MS) rmSync(folder, { recursive: true, force: true });
  }
  return createTemporaryFolder(purpose, parent);
}

/** One line for the user if this command had to create the temporary folder. */
export function cacheNotice(): string | undefined {
  return notice;
}

/** Ignores an empty or relative path, as the XDG base directory specification requires. */
function usualFolder(): string | undefined {
  const { XDG_CACHE_HOME = '' } = process.env;
  if (isAbsolute(XDG_CACHE_HOME)) return join(XDG_CACHE_HOME, 'dsc');
  const home = homeFolder();
  return home && join(home, '.cache', 'dsc');
}

function temporaryFolder(): string {
  return join(tmpdir(), `dsc-${userName()}`);
}

function isWritable(folder: string): boolean {
  const known = found.get(folder);
  if (known !== undefined) return known;
  const writable = takesFile(folder);
  found.set(folder, writable);
  return writable;
}

/** Tries to write a file. Permissions and free space aren't all that matters. */
function takesFile(folder: string): boolean {
  const probe = join(folder, `.probe-${process.pid}`);
  try {
    mkdirSync(folder, { recursive: true });
    try {
      writeFileSync(probe, 'x');
    } finally {
      rmSync(probe, { force: true });
    }
    return true;
  } catch {
    return false;
  }
}

/**
 * Whether the folder exists and belongs to this user. dsc runs programs from its cache, and anyone can create
 * folders and links in /tmp. On Windows, each user has their own temporary folder.
 */
function isOwn(folder: string): boolean {
  try {
    const found = lstatSync(folder);
    return found.isDirectory() && found.uid === (process.getuid?.() ?? found.uid);
  } catch {
    // A folder that can't be inspected isn't trusted.
    return false;
  }
}

function replacement(usual: string | undefined): string {
  const folder = temporaryFolder();
  const made = mkdirSync(folder, { recursive: true, mode: 0o700 });
  if (!isOwn(folder)) {
    throw new UserError(`${folder} belongs to someone else.`, {
      code: 'no-cache',
      why: `dsc needs it because ${usual ? `${usual} isn't writable` : 'you have no home folder'}.`,
      fix: 'Set XDG_CACHE_HOME to a folder that you can write to.',
    });
  }
  if (made) {
    const why = usual ? `${usual} isn't writable` : 'You have no home folder';
    notice = `${why}, so dsc keeps its cache in ${folder}.`;
  }
  return folder;
}
