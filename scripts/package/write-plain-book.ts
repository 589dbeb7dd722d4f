import { cp, mkdir, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { MERMAID } from '../../src/book/directives/diagram-syntax.ts';
import { listPages } from '../../src/book/pages/list-pages.ts';
import { addressOf, PlainBook } from '../../src/book/server/plain-book.ts';
import { packagePath } from '../../src/machine/package-root.ts';

/**
 * Writes the pages that a clone serves without mdBook. A package can't render them, because it lacks their sources.
 * @param note shown on each page, to explain why it's plain
 */
export async function writePlainBook(folder: string, note: string): Promise<void> {
  const book = new PlainBook();
  book.note = note;
  const addresses = (await listPages()).map(({ path }) => addressOf(path));
  for (const address of ['/', ...addresses]) {
    const file = join(folder, address === '/' ? 'index.html' : address);
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, (await book.page(address))!);
  }
  await cp(packagePath('book', 'look'), join(folder, 'look'), { recursive: true });
  await cp(packagePath('book', 'src', 'pictures'), join(folder, 'pictures'), { recursive: true });
  await cp(packagePath(MERMAID), join(folder, 'assets', basename(MERMAID)));
}
