import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fixTemplate } from '../../../../../src/book/mdbook/fix-template.ts';
import { writeTree } from '../../../../../src/machine/files/files.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

test('a book that mdBook built on Windows finds its fonts', async () => {
  const folder = await temporaryFolder();
  const sheet = 'fonts/fonts-24f77490.css';
  const files = {
    [sheet]: 'url("../fonts/sans.woff2") url("../fonts/mono-2bdd9410.woff2")',
    'fonts/sans-italic-59bc0e96.woff2': '',
    'fonts/sans-18b2a1a3.woff2': '',
    'fonts/mono-2bdd9410.woff2': '',
  };
  await writeTree(folder, new Map(Object.entries(files)));
  await fixTemplate(folder);
  expect(await readFile(join(folder, sheet), 'utf8')).toBe(
    'url("../fonts/sans-18b2a1a3.woff2") url("../fonts/mono-2bdd9410.woff2")',
  );
});
