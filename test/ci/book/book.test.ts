import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { bookSource, buildBook } from '../../../src/book/mdbook/mdbook.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** The first build installs mdBook, which takes minutes if it has to be compiled. And builds have a low priority. */
const timeout = 30 * 60_000;

test('the book builds without errors, and has every directive filled in', { timeout }, async () => {
  const target = join(await temporaryFolder(), 'book');
  await buildBook({ source: bookSource(), target, report: console.log, complain: console.error });
  const wholeBook = await readFile(join(target, 'print.html'), 'utf8');
  expect(wholeBook.includes('cluster-still'), 'clusters have their pictures').toBe(true);
  expect(wholeBook.match(/\{\{#\w+/g)).toBeNull();
});
