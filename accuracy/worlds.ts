/**
 * Looks for false verdicts in virtual time. Runs every check on every correct solution (ours in each mix of languages,
 * the variants, and the controls) with one seed after another. A run is one check in a world of its own.
 *   npm run accuracy -- worlds [--seeds 45] [--session n] [--only id] [--every n] [--seed n] [--long-runs]
 * The default makes more than 100,000 runs. `--long-runs` takes the stages' long runs instead. Exits with 1 if a run
 * doesn't pass.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { formatLanguages, type Language, parseLanguages } from '../src/course/lessons/languages.ts';
import { availableSessions } from '../src/course/lessons/sessions.ts';
import { loadStages } from '../src/verify/load-checks.ts';
import { statusOf } from '../src/verify/outcome.ts';
import { prepare } from '../src/verify/pool/prepare.ts';
import { Workers } from '../src/verify/pool/workers.ts';
import { outcomeWords } from '../src/verify/report/wording.ts';
import { variantsOf } from './alteration.ts';
import { sideBySide } from './batch.ts';
import { CONTROLS } from './controls/index.ts';
import { shard, shareOf } from './shard.ts';
import { type Solution, withCode } from './solution.ts';

/** Python takes many times as long, so its clusters get only one in this many seeds. */
const PYTHON_EVERY = 15;

const { values: args } = parseArgs({
  options: {
    seeds: { type: 'string', default: '45' },
    session: { type: 'string' },
    only: { type: 'string' },
    every: { type: 'string', default: '1' },
    seed: { type: 'string', default: String(shard()) },
    'long-runs': { type: 'boolean', default: false },
  },
});
const isLongRun = args['long-runs'];
const sessions = args.session ? [Number(args.session)] : await availableSessions();
const all = (await Promise.all(sessions.map(correctSolutions))).flat();
const wanted = all.filter(({ id }) => !args.only || id === args.only);
const counts = { runs: 0, inPython: 0, wrong: 0 };
let nextSeed = Number(args.seed);
await sideBySide(shareOf(wanted, Number(args.every)), async (solution) => {
  const workers = new Workers(1);
  await withCode(solution, async (code) => {
    workers.setUp(await prepare(code));
    await tryOut(solution, workers);
  }).finally(() => workers.close());
});
console.log(
  `${counts.runs} runs, ${counts.inPython} of them with Python nodes; ${counts.wrong} did not pass`,
);
process.exitCode = counts.wrong > 0 || counts.runs === 0 ? 1 : 0;

async function correctSolutions(session: number): Promise<(Solution & { id: string })[]> {
  const typescript: Language[] = ['typescript'];
  return [
    ...['ts', 'py', 'ts,py', 'py,ts'].map((mix) => ({
      id: 'solution',
      session,
      languages: parseLanguages(mix),
    })),
    ...(await variantsOf(session)).map((alteration) => {
      return { id: alteration.id, session, languages: [alteration.language], alteration };
    }),
    // Go can't be simulated.
    ...CONTROLS.filter(
      (control) => control.session === session && !existsSync(join(control.code, 'go.mod')),
    ).map((control) => {
      return { ...control, languages: typescript };
    }),
  ];
}

async function tryOut(
  { id, session, languages }: Solution & { id: string },
  workers: Workers,
): Promise<void> {
  const name = `session ${session} ${formatLanguages(languages)} ${id}`;
  const hasPython = languages.includes('python');
  const seeds = Math.ceil(Number(args.seeds) / (hasPython ? PYTHON_EVERY : 1));
  // Each solution has seeds of its own, because most of them would behave alike in the same world.
  const first = nextSeed;
  nextSeed += seeds;
  for (const check of await loadStages(session)) {
    if (isLongRun && !check.longRun) continue;
    for (let seed = first; seed < first + seeds; seed++) {
      const { outcome } = await workers.judge({ id: check.id, seed, isLongRun });
      if (outcome.kind === 'not-judged') return console.log(`${name}: ${outcome.why}`);
      counts.runs += 1;
      if (hasPython) counts.inPython += 1;
      if (outcome.kind === 'passed') continue;
      counts.wrong += 1;
      const why = outcomeWords(outcome).join(' ');
      console.log(
        `${name}: ${check.id} with seed ${seed} ends in ${statusOf(outcome).toUpperCase()}: ${why}`,
      );
    }
  }
  console.log(`${name}: ${seeds} seeds from ${first} on (${counts.runs} runs so far)`);
}
