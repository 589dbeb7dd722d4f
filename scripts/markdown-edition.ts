/**
 * Writes the book to dist/markdown as plain Markdown, with a table of contents and links between the pages.
 *   node scripts/markdown-edition.ts
 */
import { cp, readFile, rm } from 'node:fs/promises';
import { join, posix } from 'node:path';
import type { PageEntry } from '../src/book/pages/list-pages.ts';
import { markdownPage } from '../src/book/pages/markdown.ts';
import { readSources, type Sources } from '../src/book/pages/sources.ts';
import { writeTree } from '../src/machine/files/files.ts';
import { packagePath } from '../src/machine/package-root.ts';

const CONTENTS = 'README.md';

const PREFACE = `# Distributed Systems Course

This is the book as plain Markdown. Code and tasks are here in TypeScript and in Python, and names in the text are
TypeScript's. Where the text has you run a cluster inside the page, you get a description of that run. To play with those
clusters, or to watch your own nodes beside the text, run \`npx dsc book\`.`;

/** The only page of the edition that's in the repository, so that visitors can read a whole chapter. */
export const SAMPLE_FILE = 'book/sample-chapter.md';
const SAMPLE_SOURCE = 'data-store/04-data-partitioning.md';

const SAMPLE_PREFACE = `<!-- Derived from src/${SAMPLE_SOURCE} by \`npm run derive\`. -->

> This is chapter 4 of the book, as plain Markdown. In the book itself, its clusters run inside the page. To get all the
> chapters, [set up dsc](../README.md#start) and run \`npx dsc book\`. Here, links to other chapters lead to their sources.`;

const LINK_TO_FILE = /\]\(([\w./-]+\.\w+)(?:#[\w-]+)?\)/g;

/**
 * The edition's pages, by path.
 * @throws Error with `file:line` if a directive is wrong
 */
export async function markdownEdition(): Promise<Map<string, string>> {
  const sources = await readSources();
  const { pages } = sources;
  const edition = new Map([[CONTENTS, contentsOf(pages)]]);
  for (const [index, { path }] of pages.entries()) {
    const page = await renderPage(path, sources);
    edition.set(path, `${page}\n---\n\n${navigation(path, pages[index - 1], pages[index + 1])}\n`);
  }
  return edition;
}

/** The text of `SAMPLE_FILE`. Its links to other pages lead to their sources, whose headings have other anchors. */
export async function sampleChapter(): Promise<string> {
  const page = await renderPage(SAMPLE_SOURCE, await readSources());
  const toSource = (_: string, path: string) => `](${posix.join('src', posix.dirname(SAMPLE_SOURCE), path)})`;
  return `${SAMPLE_PREFACE}\n\n${page.replaceAll(LINK_TO_FILE, toSource)}`;
}

async function renderPage(path: string, sources: Sources): Promise<string> {
  const content = await readFile(packagePath('book', 'src', path), 'utf8');
  return markdownPage({ path, content }, sources, (line, message) => {
    throw new Error(`book/src/${path}:${line}: ${message}`);
  });
}

function contentsOf(pages: readonly PageEntry[]): string {
  const lines = pages.flatMap(({ title, path, part }, index) => {
    const isNewPart = index > 0 && part !== pages[index - 1]?.part;
    const heading = isNewPart ? ['', `## ${part || 'Reference'}`, ''] : [];
    return [...heading, `- [${title}](${path})`];
  });
  return `${PREFACE}\n\n${lines.join('\n')}\n`;
}

function navigation(from: string, previous: PageEntry | undefined, next: PageEntry | undefined): string {
  const link = (text: string, path: string) => `[${text}](${posix.relative(posix.dirname(from), path)})`;
  const links = [
    previous && link(`Previous: ${previous.title}`, previous.path),
    link('Contents', CONTENTS),
    next && link(`Next: ${next.title}`, next.path),
  ];
  return links.filter(Boolean).join(' · ');
}

if (import.meta.main) {
  const folder = packagePath('dist', 'markdown');
  const edition = await markdownEdition();
  await rm(folder, { recursive: true, force: true });
  await writeTree(folder, edition);
  await cp(packagePath('book', 'src', 'pictures'), join(folder, 'pictures'), { recursive: true });
  console.log(`The book is in ${folder}. Start with ${CONTENTS}.`);
}
