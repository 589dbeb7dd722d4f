/** An in-memory, read-only file system that replaces `node:fs` for dsc's own code in a browser. */
import path from 'path-browserify';

/** By absolute path. */
const texts = new Map<string, string>();

/** Adds files to a folder. @param files texts by their relative path */
export function mount(folder: string, files: Iterable<readonly [string, string]>): void {
  for (const [file, text] of files) texts.set(path.join(folder, file), text);
}

export function unmount(folder: string): void {
  for (const file of textsIn(folder).keys()) texts.delete(path.join(folder, file));
}

/** All files below a folder, by their relative path. */
export function textsIn(folder: string): Map<string, string> {
  const start = path.join(folder, '/');
  return new Map(
    [...texts].flatMap(([file, text]) => (file.startsWith(start) ? [[file.slice(start.length), text]] : [])),
  );
}

const existsSync = (file: string) => texts.has(file) || textsIn(file).size > 0;

function missing(file: string): never {
  throw Object.assign(new Error(`ENOENT: no such file or directory, open '${file}'`), { code: 'ENOENT' });
}

function readFileSync(file: string, encoding?: 'utf8'): string | Buffer {
  const text = texts.get(file) ?? missing(file);
  return encoding ? text : Buffer.from(text);
}

/** A recursive list has only files. */
function readdirSync(folder: string, { recursive = false, withFileTypes = false } = {}) {
  const files = [...textsIn(folder).keys()];
  if (files.length === 0) missing(folder);
  const names = recursive ? files : [...new Set(files.map((file) => file.split('/')[0]))];
  if (!withFileTypes) return names;
  return names.map((name) => ({ name, parentPath: folder, ...statSync(path.join(folder, name)) }));
}

const statSync = (file: string) => (existsSync(file) ? { isFile: () => texts.has(file) } : missing(file));

const promises = {
  readFile: async (...args: Parameters<typeof readFileSync>) => readFileSync(...args),
  readdir: async (...args: Parameters<typeof readdirSync>) => readdirSync(...args),
  realpath: async (file: string) => file,
};

export const fs = { existsSync, readFileSync, readdirSync, statSync, promises };
