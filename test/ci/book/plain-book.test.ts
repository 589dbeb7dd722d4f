import { expect, test } from 'vitest';
import { listPages } from '../../../src/book/pages/list-pages.ts';
import { PlainBook } from '../../../src/book/server/plain-book.ts';

const book = new PlainBook();
const paths = (await listPages()).map(({ path }) => `/${path.replace('.md', '.html')}`);
const pages = new Map(
  await Promise.all(paths.map(async (path) => [path, (await book.page(path))!] as const)),
);

test.each(paths)('%s has its whole text and no broken links', (path) => {
  const page = pages.get(path)!;
  expect(page).toContain(book.note);
  expect(page).not.toMatch(/\{\{|\{ #|<p>: |```/);
  for (const [, href] of page.matchAll(/<a href="(?!https:)([^"]+)"/g)) {
    const { pathname, hash } = new URL(href!, `http://book${path}`);
    const target = pages.get(pathname);
    expect(target, href).toBeDefined();
    if (hash) expect(target, href).toContain(` id="${decodeURIComponent(hash.slice(1))}"`);
  }
});

test("other pages don't exist", async () => {
  expect(await book.page('/../package.json')).toBeUndefined();
  expect(await book.page('/')).toBe(pages.get('/index.html'));
});
