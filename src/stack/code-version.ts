import { createHash } from 'node:crypto';
import { readdir, readFile, stat } from 'node:fs/promises';
import { join, sep } from 'node:path';

/** Installed packages, caches, editors' settings, and version control. */
const LEFT_OUT =
  /^(node_modules|__pycache__|\.git|\.?venv|\.dsc|\.idea|\.vscode|\.DS_Store|\.(mypy|ruff|pytest)_cache|.*\.tsbuildinfo)$/;

/**
 * Whether a file or folder isn't part of the code, so that it goes into no build. Cargo and Maven write to `target`,
 * and TypeScript's compilers to `dist`.
 * @param path relative to the code's folder
 */
export function isLeftOut(name: string, path: string): boolean {
  return LEFT_OUT.test(name) || path === 'target' || path === 'dist';
}

/** Editors' backups and swap files, logs, and what compilers write. */
const BY_PRODUCT = /^\.?#|~$|\.(bak|tmp|sw[a-p]|log|pyc|class|o|obj|exe)$/;

/** Whether a file or folder is part of the code. @param path relative to the code's folder */
export function isSource(path: string): boolean {
  const names = path.split(sep);
  return !names.some((name) => BY_PRODUCT.test(name) || isLeftOut(name, names[0]!));
}

/** A hash of the source files in a node's folder, and in the folders that it links to. It changes with every edit. */
export async function codeVersion(folder: string): Promise<string> {
  const files = await readSourceFiles(folder, 'latin1');
  return createHash('sha256').update(JSON.stringify(files)).digest('hex');
}

/** The relative path and the content of each of those files. Empty if the folder can't be read. */
export async function readSourceFiles(folder: string, encoding: BufferEncoding): Promise<[string, string][]> {
  const read = async (path: string): Promise<[string, string][]> => [
    [path, await readFile(join(folder, path), encoding)],
  ];
  // An editor can remove a file for a moment while it saves it.
  const files = (await listSourceFiles(folder)).map((path) => read(path).catch(() => []));
  return (await Promise.all(files)).flat();
}

/** The relative paths of those files, in a stable order. Leaves out what's gone or unreadable, which nodes can't load. */
export function listSourceFiles(folder: string): Promise<string[]> {
  const list = async (path: string): Promise<string[]> => {
    const found = await stat(join(folder, path));
    if (!found.isDirectory()) return found.isFile() ? [path] : [];
    const paths = (await readdir(join(folder, path))).sort().map((name) => join(path, name));
    return (await Promise.all(paths.filter(isSource).map((each) => list(each).catch(() => [])))).flat();
  };
  return list('').catch(() => []);
}
