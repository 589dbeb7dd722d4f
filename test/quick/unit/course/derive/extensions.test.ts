import { expect, test } from 'vitest';
import { alter, answersOf, byFile } from '../../../../../accuracy/alteration.ts';
import { solutionOf } from '../../../../../src/course/derive/derive-tree.ts';
import { extendedSolution } from '../../../../../src/course/derive/extensions.ts';
import { LANGUAGES } from '../../../../../src/course/lessons/languages.ts';
import { loadLessons } from '../../../../../src/course/lessons/sessions.ts';
import { findCheck } from '../../../../../src/session/find-check.ts';
import { loadExtensionStages } from '../../../../../src/verify/load-checks.ts';

const EXTENDED = (await loadLessons()).filter(({ extension }) => extension);

test("each project's last session has an extension", () => {
  expect(EXTENDED.map(({ number }) => number)).toEqual([2, 5, 7, 10]);
});

test.for(EXTENDED)(
  "session $number's answers fit its solution, and its stages have their tasks",
  async (lesson) => {
    for (const language of LANGUAGES)
      expect(await extendedSolution(language, lesson.number)).not.toEqual(
        await solutionOf(language, lesson.number),
      );
    for (const answer of await answersOf(lesson.number)) {
      const files = await (answer.isOnSolution ? solutionOf : extendedSolution)(
        answer.language,
        lesson.number,
      );
      for (const part of byFile(answer))
        expect(alter(part, files.get(part.file)!)).not.toBe(files.get(part.file));
    }
    for (const { id, stage } of await loadExtensionStages(lesson)) expect(stage!.task, id).not.toBe('');
  },
);

test('an extension and its stages are found from any guided session', async () => {
  expect(await findCheck('pre-vote', 2)).toMatchObject({ session: 10, check: { id: 'pre-vote-1' } });
  expect(await findCheck('if-version-4', 0)).toMatchObject({ session: 5, check: { id: 'if-version-4' } });
});
