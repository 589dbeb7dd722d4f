/**
 * Verifies correct solutions in other styles. Every check must pass.
 *   node accuracy/variants.ts [--session n] [--lang ts|py] [--only id] [--every n]
 *     [--runtime simulated|process|docker] [--from-scratch]
 * `--every 3` takes a third of them (shard.ts says which). Exits with 1 if a check doesn't pass.
 */
import { parseArgs } from 'node:util';
import type { RuntimeName } from '../src/stack/runtime.ts';
import { LIVE_ONLY } from '../src/verify/pool/jobs.ts';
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
    fromScratch: args['from-scratch'],
  };
  const judged = await verifySolution(options);
  const isLiveOnly = judged.results.some(({ problem }) => problem?.code === LIVE_ONLY);
  const { results, notJudged, ms } = isLiveOnly
    ? await verifySolution({ ...options, runtime: 'process' })
    : judged;
  // A promise that wasn't judged would keep a learner from passing, too.
  const broken = [...results.filter(({ verdict }) => verdict !== 'pass'), ...notJudged];
  if (broken.length > 0) failed += 1;
  const verdict = broken.length === 0 ? 'passes' : `FAILED by ${broken.map((check) => check.id).join(', ')}`;
  console.log(`session ${session} ${language} ${id}: ${verdict} in ${(ms / 1000).toFixed(1)} s`);
  for (const { failure } of results) if (failure) console.log(`  ${failure.expected}\n  ${failure.seen}`);
});
console.log(`${chosen.length - failed} of ${chosen.length} variants pass`);
await endSimulations();
process.exitCode = failed > 0 ? 1 : 0;
