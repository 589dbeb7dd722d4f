import { expect, test } from 'vitest';
import { LANGUAGES } from '../../../src/course/lessons/languages.ts';
import type { Lesson } from '../../../src/course/lessons/lesson.ts';
import { loadLessons } from '../../../src/course/lessons/sessions.ts';
import { scaffold } from '../../../src/course/workspace/scaffold.ts';
import { dsc, json } from '../../support/dsc.ts';
import { solve } from '../../support/learner.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const WITHIN_MS = 1_200_000;

test.each(LANGUAGES)(
  'one folder passes sessions 1 to 10 in virtual time, and again on the way back, in %s',
  async (language) => {
    const workspace = await temporaryFolder();
    const lessons = await loadLessons();
    const expectPass = async ({ number }: Lesson) => {
      const result = json(await dsc(['verify', '--simulated', '--json'], workspace));
      expect(result).toMatchObject({ session: number, verdict: 'pass' });
    };
    for (const lesson of lessons) {
      await scaffold(workspace, lesson, [language]);
      await solve(workspace, lesson, language);
      await expectPass(lesson);
    }
    for (const lesson of lessons.toReversed().slice(1)) {
      await scaffold(workspace, lesson, [language]);
      await expectPass(lesson);
    }
  },
  WITHIN_MS,
);
