/**
 * Judges the same code in a browser and on this machine, and compares the verdicts.
 *   npm run accuracy -- page [--kind solutions|mutants|variants] [--browser chromium|firefox|webkit]
 *     [--session n] [--lang ts|py] [--only id] [--every n] [--exact]
 * Both have to keep the same promises, and name the same failure in the same place. `--exact` compares every word.
 * With each solution, its starter has to ask for the first function. Exits with 1 if anything differs.
 */
import { deepEqual } from 'node:assert/strict';
import { parseArgs } from 'node:util';
import { deriveTree } from '../src/course/derive/derive-tree.ts';
import { loadTasks } from '../src/course/derive/tasks.ts';
import { LANGUAGES } from '../src/course/lessons/languages.ts';
import { loadLesson } from '../src/course/lessons/sessions.ts';
import { formatName } from '../src/verify/functions/names.ts';
import { blameOf } from '../src/verify/outcome.ts';
import { firstToExplain, type VerifyResult } from '../src/verify/result.ts';
import { BROWSERS } from '../test/support/browsers.ts';
import { alteredCode, comparable, openPageJudge } from '../test/support/page-judge.ts';
import { type Alteration, mutantsOf, nameOf, type Of, variantsOf } from './alteration.ts';
import { CHOICE, choose } from './choose.ts';
import { endSimulations, verifySolution } from './verify-solution.ts';

const KINDS: Record<string, (session: number) => Promise<Of<Alteration>[]>> = {
  mutants: mutantsOf,
  variants: variantsOf,
  solutions: async (session) =>
    LANGUAGES.map((language) => ({ id: 'solution', file: 'Dockerfile', replace: [], session, language })),
};

const { values: args } = parseArgs({
  options: {
    ...CHOICE,
    kind: { type: 'string', default: 'solutions' },
    browser: { type: 'string', default: 'chromium' },
    exact: { type: 'boolean', default: false },
  },
});
const chosen = await choose(KINDS[args.kind]!, args);
const browser = BROWSERS.find((name) => name.toLowerCase() === args.browser);
if (!browser) throw new Error(`There's no browser named ${args.browser}.`);
const page = await openPageJudge({ browser });
let same = 0;
for (const alteration of chosen) {
  try {
    if (args.kind === 'solutions') await expectFirstFunction(alteration);
    console.log(`session ${nameOf(alteration)}: ${await compare(alteration)}`);
    same++;
  } catch (error) {
    console.log(`session ${nameOf(alteration)}: DIFFERS (+ in the page)\n${(error as Error).message}`);
  }
}
await Promise.all([page.close(), endSimulations()]);
console.log(`${same} of ${chosen.length} have the same verdict in ${args.browser}`);
process.exitCode = same === chosen.length ? 0 : 1;

/** @returns the verdict in a few words @throws AssertionError */
async function compare(alteration: Of<Alteration>): Promise<string> {
  const { session, language } = alteration;
  const [{ result }, local] = await Promise.all([
    page.ask('verify', { ...(await alteredCode(alteration)), seed: 1 }),
    verifySolution({
      session,
      languages: [language],
      alteration,
      runtime: 'simulated',
      untilFailure: true,
      explains: true,
    }),
  ]);
  const gist = ({ results }: VerifyResult) =>
    comparable(
      args.exact ? results : results.map(({ id, outcome }) => [id, outcome.kind, blameOf(outcome)?.place]),
    );
  deepEqual(gist(result), gist(local));
  return `${result.verdict} ${firstToExplain(result.results)?.id ?? ''}`.trim();
}

async function expectFirstFunction({ session, language }: Of<Alteration>): Promise<void> {
  const files = Object.fromEntries(await deriveTree(language, { session, kind: 'starter' }));
  const { result } = await page.ask('verify', { session, language, files, seed: 1 });
  const [task] = await loadTasks([await loadLesson(session)]);
  const outcome = firstToExplain(result.results)?.outcome;
  deepEqual(outcome?.kind === 'to-write' && outcome.name, formatName(task!.name, language));
}
