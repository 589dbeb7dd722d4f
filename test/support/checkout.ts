import { cp, mkdtemp, readFile, realpath, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { listPages } from '../../src/book/pages/list-pages.ts';
import { packagePath } from '../../src/machine/package-root.ts';

/** The sources of dsc and the book, without build results. */
const PARTS = [
  'bin',
  'src',
  'lessons',
  'solutions',
  'python/solutions',
  'compose',
  'examples',
  'book',
  'package.json',
];

/**
 * Copies this checkout, so that a test can break it. The caller removes the copy.
 * @param more parts that only maintainers need
 */
export async function copyCheckout(more: readonly string[] = []): Promise<string> {
  const folder = await realpath(await mkdtemp(join(tmpdir(), 'dsc-checkout-')));
  for (const part of [...PARTS, ...more])
    await cp(packagePath(part), join(folder, part), { recursive: true });
  await symlink(packagePath('node_modules'), join(folder, 'node_modules'));
  return folder;
}

/** Replaces text in a file. @returns a function that undoes it */
export async function replaceIn(
  file: string,
  from: string | RegExp,
  to: string,
): Promise<() => Promise<void>> {
  const before = await readFile(file, 'utf8');
  const after = before.replace(from, to);
  if (after === before) throw new Error(`${file} has no ${from}`);
  await writeFile(file, after);
  return () => writeFile(file, before);
}

/** The pages that tests of the book's build change, and those that define terms. */
export const WHOLE_PAGES = [
  'introduction.md',
  'fundamentals/01-what-is-ds.md',
  'fundamentals/02-message-passing.md',
  'reference/glossary.md',
];

/** Makes a copy's book quick to build. All other pages are cut down to their headings, because links need those. */
export async function shortenBook(checkout: string): Promise<void> {
  for (const { path } of await listPages()) {
    if (WHOLE_PAGES.includes(path)) continue;
    const file = join(checkout, 'book/src', path);
    const headings = (await readFile(file, 'utf8')).match(/^#+ .*$/gm) ?? [];
    await writeFile(file, `${headings.join('\n\n')}\n`);
  }
}
