import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { deriveTree } from '../../../../../src/course/derive/derive-tree.ts';
import { upToDate } from '../../../../../src/course/derive/edited-file.ts';
import { findFunction } from '../../../../../src/course/derive/our-versions.ts';
import { loadTasks } from '../../../../../src/course/derive/tasks.ts';
import { exerciseFile, LANGUAGES } from '../../../../../src/course/lessons/languages.ts';
import { loadLesson, loadLessons } from '../../../../../src/course/lessons/sessions.ts';
import { readPageWork, writePageWork } from '../../../../../src/course/workspace/page-work.ts';
import { scaffold } from '../../../../../src/course/workspace/scaffold.ts';
import { functionRange } from '../../../../../src/web/editor/function-range.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

test.each(LANGUAGES)(
  'an editor shows exactly its function and its comment, written or not, in %s',
  async (language) => {
    for (const lesson of await loadLessons()) {
      const starter = await deriveTree(language, { session: lesson.number, kind: 'starter' });
      for (const tree of [
        starter,
        await deriveTree(language, { session: lesson.number, kind: 'snapshot' }),
      ]) {
        for (const { name: id, file } of await loadTasks([lesson])) {
          const path = exerciseFile(file, language);
          const { name, text } = findFunction(tree, { id, file }, language)!;
          const { from, to } = functionRange(tree.get(path)!, starter.get(path)!, name, language)!;
          expect
            .soft(
              tree
                .get(path)!
                .slice(from, to)
                .replace(/^ *\/\*\*.*?\*\/\n/s, ''),
            )
            .toBe(text);
        }
      }
    }
  },
);

test('helpers next to a function are shown with it, even if a brace is missing', () => {
  const file = (middle: string) => `function a() {\n}\n\n${middle}\n\n/** C. */\nfunction c() {\n}\n`;
  const own = 'const TWO = 2;\n\nfunction b() {\nreturn help();\n\nfunction help() {\n}';
  const { from, to } = functionRange(file(own), file('function b() {\n}'), 'b', 'typescript')!;
  expect(file(own).slice(from, to)).toBe(own);
});

test.each([
  ["takes changes right next to the reader's", 'a mine c', 'A todo C d', 'A mine C d'],
  ["keeps the reader's lines if both changed them", 'a mine c', 'a TODO c', 'a mine c'],
  ['keeps what both added in one place', 'mine a todo c', 'ours a todo c', 'ours mine a todo c'],
  ['adds the same line only once', 'both a todo c', 'both a todo c', 'both a todo c'],
])('a merge with a newer starter %s', (_, text, current, merged) => {
  const lines = (words: string) => words.replaceAll(' ', '\n');
  expect(upToDate({ text: lines(text), starter: lines('a todo c') }, lines(current))).toBe(lines(merged));
});

async function read(fields: object) {
  const file = join(await temporaryFolder(), 'work.json');
  await writeFile(
    file,
    JSON.stringify({ format: 'dsc-work-1', session: 1, language: 'python', files: {}, ...fields }),
  );
  return readPageWork(file);
}

test('a downloaded file can only bring exercises', async () => {
  const paths = ['../outside.py', 'run-dsc.js', 'dsc.json', 'python/messaging/main.py'];
  const files = Object.fromEntries(paths.map((path) => [path, { text: 'x', starter: '' }]));
  expect(await read({ files })).toMatchObject({ files: new Map(), leftOut: paths });
  for (const fields of [
    { format: 1 },
    { files: null },
    { files: { a: {} } },
    { language: '..' },
    { session: '..' },
  ])
    await expect(read(fields)).rejects.toMatchObject({ code: 'work-unreadable' });
});

test('brought code gets the rest of its session, and what it replaces is backed up', async () => {
  const [folder, path] = [await temporaryFolder(), 'python/messaging/retry.py'];
  const bring = async (text: string) =>
    writePageWork(folder, {
      ...(await read({})),
      files: new Map([[path, { text, lesson: await loadLesson(1), language: 'python' }]]),
    });
  expect(await bring('first')).toEqual([]);
  expect(await readdir(join(folder, 'python/messaging'))).toContain('main.py');
  await scaffold(folder, await loadLesson(1), ['python']);
  const [backup] = await bring('second');
  expect(await readFile(join(folder, backup!, path), 'utf8')).toBe('first');
  expect(await readFile(join(folder, path), 'utf8')).toBe('second');
});
