/**
 * Verifies correct solutions in other styles. Every check must pass.
 *   npm run accuracy -- variants [--session n] [--lang ts|py] [--only id] [--every n]
 *     [--runtime simulated|process|docker] [--from-scratch]
 * `--every 3` takes a third of them (shard.ts says which). Exits with 1 if a check doesn't pass.
 */
import { parseArgs } from 'node:util';
import { FROM_SCRATCH, GUIDED } from '../src/course/workspace/track.ts';
import type { RuntimeName } from '../src/stack/runtime.ts';
import { isNotJudged } from '../src/verify/outcome.ts';
import { outcomeWords } from '../src/verify/report/wording.ts';
import { variantsOf } from './alteration.ts';
import { sideBySide } from './batch.ts';
import { CHOICE, choose } from './choose.ts';
import { endSimulations, verifySolution } from './verify-solution.ts';

const { values: args } = parseArgs({ options: CHOICE });
const chosen = await choose(variantsOf, args);
let failed = 0;
await sideBySide(chosen, async (variant) => {
  const { session, language, id } = variant;
  const options = {
    session,
    languages: [language],
    runtime: args.runtime as RuntimeName,
    alteration: variant,
    track: args['from-scratch'] ? FROM_SCRATCH : GUIDED,
  };
  const judged = await verifySolution(options);
  const isLiveOnly = judged.results.some(({ outcome }) => isNotJudged(outcome, 'not-simulated'));
  const { results, ms } = isLiveOnly ? await verifySolution({ ...options, runtime: 'process' }) : judged;
  // A check that wasn't judged would keep a learner from passing, too.
  const broken = results.filter(({ outcome }) => outcome.kind !== 'passed');
  if (broken.length > 0) failed += 1;
  const verdict = broken.length === 0 ? 'passes' : `FAILED by ${broken.map((check) => check.id).join(', ')}`;
  console.log(`session ${session} ${language} ${id}: ${verdict} in ${(ms / 1000).toFixed(1)} s`);
  for (const { outcome } of broken) console.log(`  ${outcomeWords(outcome).join(' ')}`);
});
console.log(`${chosen.length - failed} of ${chosen.length} variants pass`);
await endSimulations();
process.exitCode = failed > 0 ? 1 : 0;
