import { rm, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { matchesInventory, writeInventory } from '../../../../../src/machine/files/inventory.ts';
import { writeTree } from '../../../../support/course-fixture.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

test.each<[string, (at: (path: string) => string) => Promise<void>, boolean]>([
  ['a new file', (at) => writeFile(at('lib/new.py'), ''), true],
  ['deleted bytecode', (at) => rm(at('lib/__pycache__'), { recursive: true }), true],
  ['a deleted file', (at) => rm(at('lib/web.py')), false],
  ['a deleted folder', (at) => rm(at('lib'), { recursive: true }), false],
  ['an emptied file', (at) => truncate(at('lib/web.py')), false],
  ['an emptied inventory', (at) => truncate(at('inventory.json')), false],
])('an installation with %s', async (_, change, isIntact) => {
  const folder = await temporaryFolder();
  await writeTree(folder, { 'lib/web.py': 'import idna', 'lib/__pycache__/web.pyc': 'compiled' });
  await writeInventory(folder);
  await change((path) => join(folder, path));
  expect(matchesInventory(folder)).toBe(isIntact);
});
