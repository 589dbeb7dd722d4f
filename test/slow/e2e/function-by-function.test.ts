import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { deriveTree, solutionFiles } from '../../../src/course/derive/derive-tree.ts';
import { readExerciseTexts } from '../../../src/course/derive/exercise-texts.ts';
import { sessionFolder } from '../../../src/course/lessons/sessions.ts';
import { writeTree } from '../../../src/machine/files/files.ts';
import { lessonsPath } from '../../../src/machine/package-root.ts';
import { loadFunctions } from '../../../src/verify/functions/load-functions.ts';
import { LOCAL } from '../../../src/verify/local/platform.ts';
import { Workers } from '../../../src/verify/pool/workers.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { judgeFunctions, writtenSolution } from '../../support/virtual-time.ts';

const workers = new Workers(LOCAL);
afterAll(() => workers.close());

/** Learners write one exercise after the other, in this order. If a function needs a later one, dsc says so. */
test.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 10])(
  'in session %i, no function fails because a later one is missing',
  async (session) => {
    const markdown = await readFile(join(lessonsPath(), sessionFolder(session), 'exercises.md'), 'utf8');
    const exercises = [...readExerciseTexts(markdown).keys()];
    const functions = await loadFunctions(session, 'typescript');
    for (const [index, exercise] of exercises.entries()) {
      const own = functions.filter((each) => each.exercise === exercise);
      const code = await solutionWithout(session, exercises.slice(index + 1));
      const { results } = await judgeFunctions(code, own, workers);
      expect(results).toHaveLength(own.length);
      const wrong = results.filter(({ outcome }) => outcome.kind !== 'kept' && outcome.kind !== 'to-write');
      expect(wrong).toEqual([]);
    }
  },
);

/** A session's solution in which some exercises aren't written yet. */
async function solutionWithout(session: number, missing: readonly string[]) {
  const source = await temporaryFolder();
  const marker = new RegExp(`@exercise ${session} (${missing.join('|')})$`, 'gm');
  const files = [...(await solutionFiles('typescript'))].map(([path, text]): [string, string] => {
    // That's what it's like with the exercises of a later session.
    return [path, text.replace(marker, `@exercise ${session + 1} $1`)];
  });
  await writeTree(join(source, 'solutions'), new Map(files));
  const solution = await writtenSolution(session);
  await writeTree(
    solution.code.typescript,
    await deriveTree('typescript', { session, kind: 'snapshot' }, source),
  );
  return solution;
}
