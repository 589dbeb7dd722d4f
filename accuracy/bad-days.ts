/**
 * Runs the bad days of `dsc simulate` on solutions that are known to be right or wrong.
 *   npm run accuracy -- bad-days [--kind solutions|variants|mutants] [--session n] [--lang ts|py|mixed]
 *     [--only id] [--every n] [--seeds n] [--seed n] [--from-scratch]
 * Solutions and variants must pass with every seed. If they do, it exits with 0. For mutants, it prints which
 * ones the bad days catch on their own. `--from-scratch` takes the seeds of the deeper search.
 */
import { parseArgs } from 'node:util';
import { parseLanguages } from '../src/course/lessons/languages.ts';
import { availableSessions } from '../src/course/lessons/sessions.ts';
import { GUIDED } from '../src/course/workspace/track.ts';
import { Workers } from '../src/verify/pool/workers.ts';
import { outcomeWords } from '../src/verify/report/wording.ts';
import { deepSeed } from '../src/verify/seeds.ts';
import { type Simulation, simulate } from '../src/verify/virtual/bad-days.ts';
import { type Alteration, mutantsOf, type Of, variantsOf } from './alteration.ts';
import { CHOICE, choose } from './choose.ts';
import { shard } from './shard.ts';
import { withCode } from './solution.ts';

const { values: args } = parseArgs({
  options: {
    ...CHOICE,
    kind: { type: 'string', default: 'solutions' },
    seeds: { type: 'string', default: '100' },
    seed: { type: 'string', default: String(shard()) },
  },
});
const isMutants = args.kind === 'mutants';
const workers = new Workers();
const chosen = await solutionsToTry();
let broken = 0;
for (const { name, session, alteration } of chosen) {
  const { result, runs } = await tryOut(session, alteration);
  const [check] = result.results;
  if (result.verdict !== 'pass') broken += 1;
  const why = check && result.verdict !== 'pass' ? outcomeWords(check.outcome).at(-1) : undefined;
  const told =
    why === undefined ? 'passes' : `${result.verdict} with seed ${result.seed}: ${why.slice(0, 160)}`;
  console.log(`session ${session} ${name}: ${told} (${runs} runs in ${(result.ms / 1000).toFixed(1)} s)`);
}
await workers.close();
console.log(
  `${isMutants ? broken : chosen.length - broken} of ${chosen.length} ${isMutants ? 'found' : 'pass'}`,
);
process.exitCode = isMutants || broken === 0 ? 0 : 1;

async function solutionsToTry(): Promise<{ name: string; session: number; alteration?: Of<Alteration> }[]> {
  if (args.kind === 'solutions') {
    const sessions = args.session ? [Number(args.session)] : await availableSessions();
    return sessions.map((session) => ({ name: 'solution', session }));
  }
  const alterations = await choose<Alteration>(isMutants ? mutantsOf : variantsOf, args);
  return alterations.map((alteration) => ({ name: alteration.id, session: alteration.session, alteration }));
}

function tryOut(session: number, alteration?: Of<Alteration>): Promise<Simulation> {
  const languages = alteration ? [alteration.language] : parseLanguages(args.lang ?? 'ts');
  return withCode({ session, languages, alteration }, (code) =>
    simulate({
      ...code,
      workers,
      firstSeed: args['from-scratch'] ? deepSeed(Number(args.seed)) : Number(args.seed),
      track: GUIDED,
      seeds: Number(args.seeds),
      onProgress: () => {},
      signal: new AbortController().signal,
    }),
  );
}
