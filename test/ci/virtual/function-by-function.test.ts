import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { deriveTree, solutionFiles } from '../../../src/course/derive/derive-tree.ts';
import { readExerciseTexts } from '../../../src/course/derive/exercise-texts.ts';
import { LANGUAGES, type Language } from '../../../src/course/lessons/languages.ts';
import { availableSessions, sessionFolder } from '../../../src/course/lessons/sessions.ts';
import { writeTree } from '../../../src/machine/files/files.ts';
import { lessonsPath } from '../../../src/machine/package-root.ts';
import { loadFunctions } from '../../../src/verify/functions/load-functions.ts';
import { Workers } from '../../../src/verify/pool/workers.ts';
import { replaceIn } from '../../support/checkout.ts';
import { repeats } from '../../support/repeats.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { judgeFunctions, writtenSolution } from '../../support/virtual-time.ts';

const SESSIONS = await availableSessions();

const workers = new Workers();
afterAll(() => workers.close());

/** Learners write one exercise after the other, in this order. If a function needs a later one, dsc says so. */
test.each(repeats(SESSIONS))(
  'in session %i, no function fails because a later one is missing',
  async (session) => {
    const exercises = await exercisesOf(session);
    const functions = await loadFunctions(session, 'typescript');
    for (const [index, exercise] of exercises.entries()) {
      const own = functions.filter((each) => each.exercise === exercise);
      const code = await solutionWithout(session, exercises.slice(index + 1));
      const { results } = await judgeFunctions(code, own, workers);
      expect(results).toHaveLength(own.length);
      const wrong = results.filter(({ outcome }) => outcome.kind !== 'passed' && outcome.kind !== 'to-write');
      expect(wrong).toEqual([]);
    }
  },
);

/** With these, a timer reaches the stub of expireLeases first. */
const SEEDS = { typescript: 1, python: 258625 };

test.each(repeats(SESSIONS.flatMap((session) => LANGUAGES.map((language) => ({ session, language })))))(
  'in session $session in $language, a stub is never called wrong, even if provided code catches its error',
  async ({ session, language }) => {
    const functions = await loadFunctions(session, language);
    for (const exercise of await exercisesOf(session)) {
      const own = functions.filter((each) => each.exercise === exercise);
      const code = await solutionWithout(session, [exercise], language);
      const { results } = await judgeFunctions(code, own, workers, SEEDS[language]);
      const kinds = results.map(({ outcome }) => outcome.kind).filter((kind) => kind !== 'passed');
      expect(new Set(kinds), exercise).toEqual(new Set(['to-write']));
    }
  },
);

test("a later stub that runs on a timer doesn't hide a mistake", async () => {
  const solution = await solutionWithout(2, ['expire-leases']);
  await replaceIn(join(solution.code.typescript, 'workqueue/broker.ts'), 'delete entry.lease;', '');
  const complete = (await loadFunctions(2, 'typescript')).filter(({ id }) => id === 'complete');
  const { results } = await judgeFunctions(solution, complete, workers);
  expect(results).toMatchObject([{ outcome: { kind: 'wrong-function' } }]);
});

async function exercisesOf(session: number): Promise<string[]> {
  const markdown = await readFile(join(lessonsPath(), sessionFolder(session), 'exercises.md'), 'utf8');
  return [...readExerciseTexts(markdown).keys()];
}

/** A session's solution in which some exercises aren't written yet. */
async function solutionWithout(
  session: number,
  missing: readonly string[],
  language: Language = 'typescript',
) {
  const source = await temporaryFolder();
  const marker = new RegExp(`@exercise ${session} (${missing.join('|')})$`, 'gm');
  const files = [...(await solutionFiles(language))].map(([path, text]): [string, string] => {
    // That's what it's like with the exercises of a later session.
    return [path, text.replace(marker, `@exercise ${session + 1} $1`)];
  });
  await writeTree(join(source, language === 'python' ? 'python/solutions' : 'solutions'), new Map(files));
  const solution = await writtenSolution(session, { languages: [language] });
  await writeTree(solution.code[language], await deriveTree(language, { session, kind: 'snapshot' }, source));
  return solution;
}
