/** Measures building the book, compared with mdBook alone on pages that are already preprocessed. */
import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findMdbook } from '../src/book/mdbook/find-mdbook.ts';
import { bookSource } from '../src/book/mdbook/mdbook.ts';
import { BUILD_CACHE, prepareBook } from '../src/book/mdbook/prepare-book.ts';
import { listPages } from '../src/book/pages/list-pages.ts';
import { packagePath } from '../src/machine/package-root.ts';
import { median } from './median.ts';
import { comparisons, figures, type Pair, seconds } from './table.ts';
import { DSC, timed } from './workspace.ts';

/** @returns the lines of the report */
export async function measureBook(): Promise<string[]> {
  const mdbook = await findMdbook(console.error);
  const folder = await mkdtemp(join(tmpdir(), 'dsc-bench-book-'));
  const build = (source: string) => timed(mdbook, ['build', source, '--dest-dir', join(folder, 'out')]);
  try {
    const [ours, plain] = [join(folder, 'ours'), join(folder, 'plain')];
    for (const copy of [ours, plain]) await cp(bookSource(), copy, { recursive: true });
    const toml = await readFile(join(ours, 'book.toml'), 'utf8');
    const withoutWatching = toml.replace(/extra-watch-dirs.*/, '');
    await writeFile(join(ours, 'book.toml'), withoutWatching.replace('../bin/dsc.js', DSC));
    await writeFile(
      join(plain, 'book.toml'),
      withoutWatching.replace(/\[preprocessor\.dsc\][\s\S]*?(?=\n\[)/, ''),
    );
    const items = await Promise.all(
      (await listPages()).map(async ({ title, path }) => {
        const content = await readFile(join(ours, 'src', path), 'utf8');
        return { Chapter: { name: title, path, content, sub_items: [] } };
      }),
    );
    const edited = items.find(({ Chapter }) => Chapter.path.includes('03-queue-system'))!.Chapter;
    const source = edited.content;
    const context = { root: bookSource(), config: {}, renderer: 'html', mdbook_version: '' };
    await prepareBook(context, { items });
    for (const { Chapter } of items) await writeFile(join(plain, 'src', Chapter.path), Chapter.content);
    const pairs: Pair[] = [];
    build(ours);
    for (let round = 0; round < 15; round++) {
      await writeFile(join(ours, 'src', edited.path), `${source}\nRound ${round}.\n`);
      pairs.push([build(ours), build(plain)]);
    }
    const first: number[] = [];
    process.env.NODE_COMPILE_CACHE = join(folder, 'compiled');
    for (let round = 0; round < 3; round++) {
      for (const kept of [packagePath(BUILD_CACHE), process.env.NODE_COMPILE_CACHE]) {
        await rm(kept, { recursive: true, force: true });
      }
      first.push(build(ours));
    }
    const peer = 'mdBook alone, on the same pages';
    return [
      ...comparisons([{ what: 'a build after one page was edited', peer, pairs, limit: 1.5 }]),
      '',
      ...figures([
        ['the first build on a machine, with every diagram parsed by Mermaid', seconds(median(first))],
      ]),
    ];
  } finally {
    delete process.env.NODE_COMPILE_CACHE;
    await rm(folder, { recursive: true, force: true });
  }
}
