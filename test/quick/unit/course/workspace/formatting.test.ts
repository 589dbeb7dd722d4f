import { appendFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { describeChangedFiles } from '../../../../../src/cli/session/changed-files.ts';
import { loadLesson } from '../../../../../src/course/lessons/sessions.ts';
import { isOnlyReformatted } from '../../../../../src/course/workspace/formatting.ts';
import { editedProvidedFiles, scaffold } from '../../../../../src/course/workspace/scaffold.ts';
import { createWorkspace } from '../../../../../src/course/workspace/workspace.ts';
import { reformatted } from '../../../../support/restyle.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

const OURS = 'from x import a, b\nimport y\n\nif a < b:\n    a("one")\n    b()\n';

test.each([
  ['sorted imports and other quotes', "import y\nfrom x import (b, a,)\nif a<b:\n\ta('one')\n\tb()", true],
  ['a comment', `${OURS}# mine`, false],
  ['another operator', OURS.replace('<', '<='), false],
  ['other indentation', OURS.replace('    b()', 'b()'), false],
  ['a call in other brackets', OURS.replace('b()', '(b)'), false],
  ['swapped lines', OURS.replace('a("one")\n    b()', 'b()\n    a("one")'), false],
])('a file with %s', (_, text, expected) => {
  expect(isOnlyReformatted(text, OURS, 'python')).toBe(expected);
});

test('after a formatter, messages name only the file with an edit', async () => {
  const workspace = await createWorkspace(await temporaryFolder(), ['typescript']);
  const [eight, nine] = [await loadLesson(8), await loadLesson(9)];
  const { created } = await scaffold(workspace, eight, ['typescript']);
  for (const file of created.filter((path) => path.endsWith('.ts')).map((path) => join(workspace, path)))
    await writeFile(file, await reformatted(await readFile(file, 'utf8'), 'typescript'));
  await appendFile(join(workspace, 'typescript/consensus/core.ts'), '// mine\n');
  expect(await editedProvidedFiles(workspace, eight)).toEqual(['typescript/consensus/core.ts']);
  expect(describeChangedFiles(await scaffold(workspace, nine, ['typescript']), '.')).toEqual([
    expect.stringMatching(/^dsc replaced typescript\/consensus\/core\.ts\. /),
    expect.stringContaining('wait in typescript/consensus/core.ts.session-8'),
    expect.stringMatching(/^dsc updated \d+ files in which only the formatting/),
    expect.stringContaining('backups'),
  ]);
});
