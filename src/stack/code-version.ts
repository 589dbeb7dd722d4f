import { createHash } from 'node:crypto';
import { glob, readFile } from 'node:fs/promises';
import { join } from 'node:path';

/** A hash of the source files in a node's folder, without installed packages. It changes with every edit. */
export async function codeVersion(folder: string): Promise<string> {
  const files: string[] = [];
  const exclude = (path: string) => path.endsWith('node_modules');
  for await (const file of glob('**/*.{ts,py}', { cwd: folder, exclude })) files.push(file);
  // An editor can remove a file for a moment while it saves it.
  const texts = files.sort().map((file) => readFile(join(folder, file), 'utf8').catch(() => ''));
  return createHash('sha256')
    .update(JSON.stringify([files, await Promise.all(texts)]))
    .digest('hex');
}
