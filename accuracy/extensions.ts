/**
 * Judges answers to the extensions. Ours and the other correct ones must pass the stages and the session, and the wrong
 * ones must fail a stage, with every seed.
 *   npm run accuracy -- extensions [--session n] [--lang ts|py] [--only id] [--every n] [--seeds n]
 *     [--runtime simulated|process|docker]
 * Our answers have the ids `ours` and `ours-mixed`. Later seeds run only the stages. Exits with 1 if a verdict is wrong.
 */
import { parseArgs } from 'node:util';
import type { Language } from '../src/course/lessons/languages.ts';
import { loadLesson } from '../src/course/lessons/sessions.ts';
import type { RuntimeName } from '../src/stack/runtime.ts';
import { loadChecks, loadExtensionStages } from '../src/verify/load-checks.ts';
import { outcomeWords } from '../src/verify/report/wording.ts';
import { type Answer, answersOf, nameOf, type Of } from './alteration.ts';
import { sideBySide } from './batch.ts';
import { CHOICE, choose } from './choose.ts';
import { endSimulations, verifySolution } from './verify-solution.ts';

const MIXED = 'ours-mixed';

const { values: args } = parseArgs({ options: { ...CHOICE, seeds: { type: 'string', default: '1' } } });
const chosen = await choose(withOurs, args);
let wrong = 0;
await sideBySide(chosen, async (answer) => {
  const problems: string[] = [];
  const caughtBy = new Set<string>();
  for (let seed = 1; seed <= Number(args.seeds); seed++) {
    const first = await firstProblem(answer, seed);
    if ('mistake' in answer && first?.outcome.kind === 'broken' && first.stage) caughtBy.add(first.id);
    else if (first) problems.push(`seed ${seed}, ${first.id}: ${outcomeWords(first.outcome).join(' ')}`);
    else if ('mistake' in answer) problems.push(`seed ${seed}: it passes`);
  }
  if (problems.length > 0) wrong += 1;
  const verdict = 'mistake' in answer ? `caught by ${[...caughtBy].join(', ')}` : 'passes';
  console.log(`${nameOf(answer)}: ${problems.length > 0 ? 'WRONG VERDICT' : verdict}`);
  for (const problem of problems) console.log(`  ${problem}`);
});
console.log(`${chosen.length - wrong} of ${chosen.length} answers get the right verdict`);
await endSimulations();
process.exitCode = wrong > 0 ? 1 : 0;

async function withOurs(session: number): Promise<Of<Answer>[]> {
  if (!(await loadLesson(session)).extension) return [];
  const ours = (id: string, language: Language) => ({
    id,
    session,
    language,
    style: 'ours',
    file: '',
    replace: [],
  });
  return [
    ours('ours', 'typescript'),
    ours('ours', 'python'),
    ours(MIXED, 'python'),
    ...(await answersOf(session)),
  ];
}

async function firstProblem(answer: Of<Answer>, seed: number) {
  const { session, language, id } = answer;
  const hasSession = seed === 1 && 'style' in answer;
  const stages = await loadExtensionStages(await loadLesson(session));
  const { results } = await verifySolution({
    session,
    languages: id === MIXED ? ['python', 'typescript'] : [language],
    runtime: args.runtime as RuntimeName,
    isExtended: !answer.isOnSolution,
    alteration: answer.file ? answer : undefined,
    checks: hasSession ? [...stages, ...(await loadChecks(session))] : stages,
    functions: hasSession,
    untilFailure: true,
    seed,
  });
  return results.find(({ outcome }) => outcome.kind !== 'passed');
}
