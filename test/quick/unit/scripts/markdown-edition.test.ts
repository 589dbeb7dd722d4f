import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { posix } from 'node:path';
import { JSDOM } from 'jsdom';
import { marked } from 'marked';
import { expect, test } from 'vitest';
import { markdownEdition } from '../../../../scripts/markdown-edition.ts';
import { packagePath } from '../../../../src/machine/package-root.ts';

/** A page as GitHub shows it. A heading's anchor comes from all of its text, even from a `{ #id }` at its end. */
function rendered(markdown: string) {
  const page = JSDOM.fragment(marked.parse(markdown, { async: false }));
  const all = (selector: string) => [...page.querySelectorAll(selector)];
  const slugs = all('h1, h2, h3, h4').map(({ textContent }) =>
    textContent
      .toLowerCase()
      .replace(/[^\p{L}\p{N}_ -]/gu, '')
      .replaceAll(' ', '-'),
  );
  return {
    anchors: [...slugs, ...all('a[id]').map(({ id }) => id)],
    links: all('a[href^="#"], a[href]:not([href*=":"])').map((link) => link.getAttribute('href')!),
    text: page.textContent ?? '',
  };
}

test('the edition has none of our syntax, and every link leads somewhere', async () => {
  const pages = new Map([...(await markdownEdition())].map(([path, text]) => [path, rendered(text)]));
  for (const [path, { links, text }] of pages) {
    expect(text.match(/\{\{#.*|\{ #.*|\[![A-Z]+\]|\{[\w.#]+\|[\w.]+\}|\*\*\w+\*\*/g), path).toBeNull();
    const broken = links.filter((link) => {
      const [file, anchor] = link.split('#');
      const target = pages.get(file ? posix.join(posix.dirname(path), file) : path);
      return !target || (anchor !== undefined && !target.anchors.includes(anchor));
    });
    expect(broken, path).toEqual([]);
  }
});

test("the README's links work on GitHub, and lead to no page with directives", async () => {
  for (const link of rendered(await readFile(packagePath('README.md'), 'utf8')).links) {
    const [file, anchor] = link.split('#');
    const path = packagePath(file || 'README.md');
    expect(existsSync(path), link).toBe(true);
    if (!path.endsWith('.md')) continue;
    const source = await readFile(path, 'utf8');
    expect(source.match(/^\{\{#\w+/m), link).toBeNull();
    if (anchor) expect(rendered(source).anchors, link).toContain(anchor);
  }
});
