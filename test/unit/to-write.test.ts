import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { deriveTree } from '../../src/course/derive/derive-tree.ts';
import { exerciseFile, LANGUAGES } from '../../src/course/lessons/languages.ts';
import { loadLessons } from '../../src/course/lessons/sessions.ts';
import { writeTree } from '../../src/machine/files/files.ts';
import { packagePath } from '../../src/machine/package-root.ts';
import { loadFunctions } from '../../src/verify/functions/load-functions.ts';
import { findToWrite } from '../../src/verify/report/to-write.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const lessons = await loadLessons();

test.each(lessons)("session $number asks for its exercises in the chapters' order", async (lesson) => {
  const pages = await Promise.all(
    lesson.chapters.map((page) => readFile(packagePath('book', 'src', page), 'utf8')),
  );
  const core = pages.map((page) => /^### Core$(.*?)^#/ms.exec(page)?.[1] ?? '').join('');
  const inBook = [...core.matchAll(/^\d\. \*\*`(?:\w+\.)?(\w+)`/gm)].map(([, name]) => name);
  const functions = await loadFunctions(lesson.number, 'typescript');
  const taught = inBook.map((name) => functions.find(({ id }) => id === name)?.exercise);
  expect(lesson.exercises.map(({ id }) => id)).toEqual(taught);
});

test.each(LANGUAGES)('in %s, writing what dsc asks for leads through all functions', async (language) => {
  for (const lesson of lessons) {
    const folder = await temporaryFolder();
    const run = { lesson, languages: [language], code: { typescript: folder, python: folder } };
    const starter = await deriveTree(language, { session: lesson.number, kind: 'starter' });
    const functions = await loadFunctions(lesson.number, language);
    for (const { id, file } of lesson.exercises) {
      const path = exerciseFile(file, language);
      const lines = starter.get(path)!.split('\n');
      const own = functions.filter(({ exercise }) => exercise === id).map((each) => each.id);
      const names: string[] = [];
      for (const _ of own) {
        await writeTree(folder, new Map([[path, lines.join('\n')]]));
        const { name, place } = (await findToWrite([id], run))!;
        names.push(name);
        lines[Number(place.split(':').at(-1)) - 1] = '';
      }
      expect(names.sort()).toEqual(own.sort());
    }
  }
});

test('a function that is left over from an earlier session comes first', async () => {
  const folder = await temporaryFolder();
  await writeTree(folder, await deriveTree('typescript', { session: 8, kind: 'starter' }));
  const run = {
    lesson: lessons[8]!,
    languages: ['typescript'] as const,
    code: { typescript: folder, python: folder },
  };
  expect(await findToWrite(['append-entries', 'count-votes'], run)).toMatchObject({
    name: 'onRequestVoteResponse',
    chapter: expect.stringContaining('13-raft'),
  });
});
