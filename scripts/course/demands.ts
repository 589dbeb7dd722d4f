import { mutantsOf } from '../../accuracy/alteration.ts';
import { loadExerciseTexts } from '../../src/course/derive/exercise-texts.ts';
import { splitSteps } from '../../src/course/derive/stub.ts';
import type { Problem } from '../../src/course/lessons/problem.ts';
import { loadLesson, sessionFolder } from '../../src/course/lessons/sessions.ts';
import { problemWith } from './mutants.ts';
import { problemAt } from './problem-at.ts';

/**
 * Every sentence in `exercises.md` must have a mutant that ignores it, which proves that a check notices.
 * Only questions need none. If a task has steps, those count, because they spell out its goal.
 */
export async function checkDemands(session: number): Promise<Problem[]> {
  const folder = sessionFolder(session);
  const [texts, mutants] = [`lessons/${folder}/exercises.md`, `accuracy/mutants/${folder}.ts`];
  const all = await loadExerciseTexts();
  const { exercises } = await loadLesson(session);
  const demands = new Set(exercises.flatMap(({ id }) => (all.get(id) ?? []).flatMap(demandsIn)));
  const ignoring = (await mutantsOf(session)).filter(({ ignores }) => ignores !== undefined);
  const ignored = new Set(ignoring.map(({ ignores }) => ignores));
  const unproven = [...demands].filter((demand) => !ignored.has(plain(demand)));
  const outdated = ignoring.filter(({ ignores }) => ![...demands].map(plain).includes(ignores!));
  return [
    ...unproven.map((demand) => {
      const add = `quote it in "ignores" of one in ${mutants}, or make it a question`;
      return problemAt(texts, demand, `no mutant ignores "${plain(demand)}": ${add}`);
    }),
    ...outdated.map((mutant) =>
      problemWith(mutant, 'mutants', `${texts} doesn't demand "${mutant.ignores}": correct "ignores" here`),
    ),
  ];
}

/** Mutants quote a sentence as it is in the stub, without backticks. */
function plain(demand: string): string {
  return demand.replaceAll('`', '');
}

/** The sentences of an exercise's text, except for questions and its line of helpers. */
function demandsIn(whole: string): string[] {
  const { text, steps = text } = splitSteps(whole);
  const sentences = steps
    .replace(/^Helpers: .*/m, '')
    .split('\n')
    .flatMap((line) => line.replace(/^(\d+\.|-) /, '').split(/(?<=[.?!]) +/));
  return sentences.filter((sentence) => sentence !== '' && !sentence.endsWith('?'));
}
