/** Files as Windows saves them, and options as people mistype them. */
import { appendFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadLesson } from '../../../src/course/lessons/sessions.ts';
import { scaffold } from '../../../src/course/workspace/scaffold.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { dsc } from '../../support/dsc.ts';
import { saveAs } from '../../support/encodings.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

async function firstSession(): Promise<string> {
  const course = await temporaryFolder();
  await scaffold(course, await loadLesson(1), ['typescript', 'python']);
  return course;
}

test.for(['typescript/messaging/retry.ts', 'package.json', 'python/messaging/inbox.py'])(
  '%s in UTF-16 is refused with its cause',
  async (path) => {
    const course = await firstSession();
    await saveAs('UTF-16', join(course, path));
    for (const command of ['verify', 'start']) {
      const { stderr } = await dsc([command], course);
      expect(stderr).toContain(`${path}:1: This text is in UTF-16.`);
      expect(stderr).toContain('Save the file as UTF-8.');
    }
  },
);

test('so is a line that Windows PowerShell has appended', async () => {
  const course = await firstSession();
  const file = join(course, 'typescript/messaging/notes.ts');
  await writeFile(file, '// one\n// two\n');
  await appendFile(file, '// three\r\n', 'utf16le');
  expect((await dsc(['verify'], course)).stderr).toContain('notes.ts:3: This text is in UTF-16.');
});

test.for(['messaging', 'shared'])(
  'the package.json that npm init writes in %s is refused with its cause',
  async (folder) => {
    const course = await firstSession();
    const manifest = '{\n  "name": "mine",\n  "type": "commonjs"\n}\n';
    // A folder without any of our files can be whatever it likes.
    await writeTree(course, {
      [`typescript/${folder}/package.json`]: manifest,
      'typescript/a/package.json': manifest,
    });
    for (const command of ['verify', 'start']) {
      const { exitCode, stderr } = await dsc([command], course);
      expect([exitCode, stderr]).toEqual([
        2,
        expect.stringContaining(`typescript/${folder}/package.json keeps`),
      ]);
    }
  },
);

test.for(['start', 'verify', 'simulate'])(
  '%s refuses more languages than there are nodes',
  async (command) => {
    const { stderr, exitCode } = await dsc([command, '--lang', 'py,ts,py,py,py'], await firstSession());
    expect(stderr).toMatch(/lists 5 languages, but this session has 3 nodes.*--lang py,ts,py$/ms);
    expect(exitCode).toBe(2);
  },
);
