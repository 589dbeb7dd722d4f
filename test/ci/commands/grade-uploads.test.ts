import { expect, test } from 'vitest';
import { solutionOf } from '../../../src/course/derive/derive-tree.ts';
import { LANGUAGES } from '../../../src/course/lessons/languages.ts';
import { loadLessons } from '../../../src/course/lessons/sessions.ts';
import { folderWith, read } from '../../support/uploads.ts';

test.for(LANGUAGES)("in %s, no session takes another system's file for its own", async (language) => {
  const sessions = (await loadLessons()).map(({ number }) => number);
  const solutions = await Promise.all(sessions.map((session) => solutionOf(language, session)));
  const folder = await folderWith(Object.fromEntries(solutions.flatMap((tree) => [...tree])));
  for (const session of sessions) {
    expect(await read(folder, session)).toMatchObject({
      notes: [],
      copies: [{ notes: [], doubts: [] }],
    });
  }
});
