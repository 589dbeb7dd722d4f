/** Builds what tarball.ts builds, but in place, in the temporary clone that npm packs to install from a git URL. */
import { bookSource, buildBook, renderedBook } from '../../src/book/mdbook/mdbook.ts';
import { writeInventory } from '../../src/machine/files/inventory.ts';
import { packagePath } from '../../src/machine/package-root.ts';
import { UserError } from '../../src/machine/user-error.ts';
import { buildBundle } from '../bundle/build.ts';
import { packageContents } from './npm-pack.ts';
import { writePlainBook } from './write-plain-book.ts';

await buildBundle();
try {
  await buildBook({ source: bookSource(), report: console.error, complain: console.error });
} catch (error) {
  if (!(error instanceof UserError)) throw error;
  const fix = 'For the full book, install mdBook, Python, or Rust, and then install dsc in a new folder.';
  await writePlainBook(renderedBook(), `These pages are plain. ${error.message} ${fix}`);
}
await writeInventory(packagePath(), await packageContents());
