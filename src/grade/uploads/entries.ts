/** The files of an upload, before they're read. No link among them is followed. */
import { lstat, readdir, readFile, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { isSource } from '../../stack/code-version.ts';

/** The most files that an upload may have. It's high because learners often include `node_modules` and `.venv`. */
export const MAX_ENTRIES = 100_000;

/** `foldersAbove` stops at this depth, so that an absurd path can't make it slow. */
const MAX_DEPTH = 32;

/** What macOS adds to zip files, and dsc's own files, which grading never uses. */
const IGNORED =
  /^(__MACOSX|\._.*|dsc\.json|run-dsc\.js|dsc-\d+\.\d+\.\d+.{0,9}\.tgz|(docker-)?compose\.ya?ml)$/;

/** A file that hasn't been read yet. */
export interface Entry {
  /** Relative, with `/`. */
  path: string;
  /** An upper bound on the bytes that `read` processes. */
  bytes: number;
  /** False for links, pipes, and devices, which must not be read. */
  isRegular: boolean;
  read(): Promise<Buffer>;
}

/** What an archive may hold. */
export interface Limits {
  /** How many files. */
  entries: number;
  /** Which files to list. */
  isWanted(path: string): boolean;
  /** Counts bytes that are being read. @throws Error if the total exceeds the limit */
  spend(bytes: number): void;
}

/**
 * @param place the absolute path of a folder, or of a single file
 * @throws Error if it can't be read, or has too many files
 */
export async function listOnDisk(place: string): Promise<Entry[]> {
  if (!(await stat(place)).isDirectory()) return [await entryOnDisk(dirname(place), basename(place))];
  const entries: Entry[] = [];
  const folders = [''];
  for (const folder of folders) {
    for (const child of await readdir(join(place, folder), { withFileTypes: true })) {
      const path = folder + child.name + (child.isDirectory() ? '/' : '');
      if (!canBeWork(path)) continue;
      if (child.isDirectory()) folders.push(path);
      else entries.push(await entryOnDisk(place, path));
      if (entries.length + folders.length > MAX_ENTRIES) throw tooManyFiles();
    }
  }
  return entries;
}

async function entryOnDisk(folder: string, path: string): Promise<Entry> {
  const file = join(folder, path);
  const found = await lstat(file);
  return { path, bytes: found.size, isRegular: found.isFile(), read: () => readFile(file) };
}

/** Normalizes a path from an archive: Windows PowerShell writes backslashes, and tar begins paths with `./`. */
export function withPlainSlashes(path: string): string {
  return path.replace(/[\\/]+/g, '/').replace(/^(\.\/)+(?=.)/, '');
}

/** `a/b/c.ts` is in the top folder, which is empty, in `a/`, and in `a/b/`. */
export function foldersAbove(path: string): string[] {
  const folders = [''];
  for (const name of path.split('/', MAX_DEPTH).slice(0, -1)) folders.push(`${folders.at(-1)}${name}/`);
  return folders;
}

/** @throws Error if a path in this archive is absolute, or goes through `..` */
export function requireInside(path: string, archive: string): void {
  if (!/^([a-z]:|\/)/i.test(path) && !path.split('/').includes('..')) return;
  throw new Error(
    `${archive} has a path that leads outside of it (${path.slice(0, 100)}). Ask for a new one.`,
  );
}

/** False for installed packages, caches, and hidden folders. @param path ends with `/` if it's a folder */
export function canBeWork(path: string): boolean {
  const names = path.split('/');
  if (names.slice(0, -1).some((folder) => folder.startsWith('.'))) return false;
  return names.every((name) => isSource(name) && !IGNORED.test(name) && !name.includes('\\'));
}

export function tooManyFiles(): Error {
  return new Error(`It has more than ${MAX_ENTRIES} files. Ask for only the code.`);
}
