import { createHash } from 'node:crypto';
import { glob, readFile } from 'node:fs/promises';
import { join, sep } from 'node:path';

/** Installed packages, caches, and version control. */
const LEFT_OUT = /^(node_modules|__pycache__|\.git|\.?venv|\.dsc|\.DS_Store|\.(mypy|ruff|pytest)_cache)$/;

/**
 * Whether a file or folder isn't part of the code, so that it goes into no build. Cargo and Maven write to `target`.
 * @param path relative to the code's folder
 */
export function isLeftOut(name: string, path: string): boolean {
  return LEFT_OUT.test(name) || path === 'target';
}

/** Editors' backups and swap files, logs, and what compilers write. */
const BY_PRODUCT = /^[.#]|~$|^\d+$|\.(bak|tmp|swp|log|pyc|class|o|obj|exe)$/;

/** Whether a change to this file or folder is an edit. @param path relative to the code's folder */
export function isSource(path: string): boolean {
  const names = path.split(sep);
  return !names.some((name) => BY_PRODUCT.test(name) || isLeftOut(name, names[0]!));
}

/** A hash of the source files in a node's folder. It changes with every edit. */
export async function codeVersion(folder: string): Promise<string> {
  const files: string[] = [];
  const exclude = (path: string) => !isSource(path);
  for await (const file of glob('**/*', { cwd: folder, exclude })) if (isSource(file)) files.push(file);
  // An editor can remove a file for a moment while it saves it.
  const texts = files.sort().map((file) => readFile(join(folder, file), 'latin1').catch(() => ''));
  return createHash('sha256')
    .update(JSON.stringify([files, await Promise.all(texts)]))
    .digest('hex');
}
