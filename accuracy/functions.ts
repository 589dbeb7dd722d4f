/**
 * Calls the functions of correct solutions with many inputs: all of ours, and those in the file that a variant changes.
 *   npm run accuracy -- functions [--inputs 1000] [--session n] [--lang ts|py] [--only id] [--seed n]
 * Exits with 1 if a function fails.
 */
import { parseArgs } from 'node:util';
import { exerciseFile, LANGUAGES } from '../src/course/lessons/languages.ts';
import { loadFunctions } from '../src/verify/functions/load-functions.ts';
import { evidenceOf, outcomeWords } from '../src/verify/report/wording.ts';
import { type Alteration, type Of, variantsOf } from './alteration.ts';
import { sideBySide } from './batch.ts';
import { CHOICE, choose } from './choose.ts';
import { endSimulations, verifySolution } from './verify-solution.ts';

const { values: args } = parseArgs({
  options: {
    ...CHOICE,
    inputs: { type: 'string', default: '1000' },
    seed: { type: 'string', default: '1' },
  },
});

/** Our own solution comes first, as an alteration that changes nothing. */
async function solutionsOf(session: number): Promise<Of<Alteration>[]> {
  const own = LANGUAGES.map((language) => ({ id: 'solution', file: '', replace: [], session, language }));
  return [...own, ...(await variantsOf(session))];
}

/** @returns the ids of the functions in the altered file; undefined if it has none, because then any might use it */
async function alteredFunctions({ session, language, file }: Of<Alteration>): Promise<string[] | undefined> {
  const all = await loadFunctions(session, language);
  const altered = all.filter((each) => exerciseFile(each.file, language) === file);
  return altered.length > 0 ? altered.map(({ id }) => id) : undefined;
}

const chosen = await choose(solutionsOf, args);
let failed = 0;
await sideBySide(chosen, async (solution) => {
  const { session, language, id } = solution;
  const { results, ms } = await verifySolution({
    session,
    languages: [language],
    runtime: 'simulated',
    checks: [],
    only: await alteredFunctions(solution),
    inputs: Number(args.inputs),
    seed: Number(args.seed),
    ...(id !== 'solution' && { alteration: solution }),
  });
  const wrong = results.filter(({ outcome }) => outcome.kind !== 'passed');
  if (wrong.length > 0) failed += 1;
  const verdict = wrong.length === 0 ? `${results.length} functions pass` : 'FAILED';
  console.log(`session ${session} ${language} ${id}: ${verdict} in ${(ms / 1000).toFixed(1)} s`);
  for (const { id, outcome } of wrong) {
    console.log(`  ${id}: ${outcomeWords(outcome).join(' ')}`);
    for (const line of evidenceOf(outcome)) console.log(`    ${line}`);
  }
});
console.log(
  `${chosen.length - failed} of ${chosen.length} solutions pass, with ${args.inputs} inputs for each function`,
);
await endSimulations();
process.exitCode = failed > 0 ? 1 : 0;
