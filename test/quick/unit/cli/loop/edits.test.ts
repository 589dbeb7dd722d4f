import { readFile, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { SavedFiles } from '../../../../../src/cli/loop/edits.ts';
import { editedFirst } from '../../../../../src/cli/loop/edits.ts';
import { readSavedFiles } from '../../../../../src/cli/loop/snapshot.ts';
import { deriveTree } from '../../../../../src/course/derive/derive-tree.ts';
import { writeTree } from '../../../../../src/machine/files/files.ts';
import { loadFunctions } from '../../../../../src/verify/functions/load-functions.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

test.each([
  { language: 'typescript', file: 'workqueue/broker.ts', text: 'entry.completedBy = leaseId;' },
  { language: 'python', file: 'workqueue/broker.py', text: 'entry.completed_by = lease_id' },
] as const)(
  'the function that was just edited comes first in $language',
  async ({ language, file, text }) => {
    const folder = await temporaryFolder();
    await writeTree(folder, await deriveTree(language, { session: 2, kind: 'snapshot' }));
    const functions = await loadFunctions(2, language);
    let files: SavedFiles = new Map();
    const order = () => {
      const before = files;
      files = readSavedFiles(functions, {
        code: { typescript: folder, python: folder },
        languages: [language],
      });
      return editedFirst(functions, before, files);
    };
    order();
    const path = join(folder, file);
    await writeFile(path, (await readFile(path, 'utf8')).replace(text, `${text} `));
    await utimes(path, new Date(), new Date(Date.now() + 1_000));
    const ids = order().map(({ id }) => id);
    expect(ids.slice(0, 3)).toEqual(['complete', 'enqueue', 'lease']);
    expect(ids).toHaveLength(functions.length);
  },
);
