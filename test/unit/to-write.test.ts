import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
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

test.each(LANGUAGES)('in %s, each stub is named after the function that it is in', async (language) => {
  for (const lesson of lessons) {
    const folder = await temporaryFolder();
    const starter = await deriveTree(language, { session: lesson.number, kind: 'starter' });
    const functions = await loadFunctions(lesson.number, language);
    for (const { id: exercise, title, file } of lesson.exercises) {
      const path = exerciseFile(file, language);
      await writeTree(folder, new Map([[path, starter.get(path)!]]));
      const names: string[] = [];
      for (const [index, line] of starter.get(path)!.split('\n').entries()) {
        if (!new RegExp(`not implemented: ${exercise}['"]`).test(line)) continue;
        const place = `${join(folder, path)}:${index + 1}`;
        names.push((await findToWrite({ exercise, title, file: place }, lesson)).name);
      }
      const own = functions.filter((each) => each.exercise === exercise).map(({ id }) => id);
      expect(names.sort()).toEqual(own.sort());
    }
  }
});
