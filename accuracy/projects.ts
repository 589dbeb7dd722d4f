/**
 * Verifies the finished projects and their patches in virtual time, with the stages of each project's last session.
 *   npm run accuracy -- projects [--only text] [--stage ids] [--seed n] [--every n] [--show] [--write]
 * Every `wrong-*` patch has to fail, and everything else has to pass. A wrong one begins with the stage that caught it
 * last time, and `--write` records that stage in results/projects.json. `--only` takes the programs whose name has
 * that text, `--stage` runs only these stages, and `--show` prints each failure as a learner sees it.
 * `--every 3` takes a third of them (shard.ts says which). Exits with 1 if a verdict is wrong, or if a recorded stage
 * no longer catches its patch.
 */
import { parseArgs } from 'node:util';
import { FROM_SCRATCH } from '../src/course/workspace/track.ts';
import { loadProjectStages } from '../src/verify/load-checks.ts';
import { isFailure } from '../src/verify/outcome.ts';
import { outcomeWords } from '../src/verify/report/wording.ts';
import type { VerifyResult } from '../src/verify/result.ts';
import { sideBySide } from './batch.ts';
import { type FinishedProject, finishedProjects } from './finished-projects.ts';
import { describeStale, readProjectCatches, writeProjectCatches } from './results.ts';
import { reportOf } from './screen.ts';
import { shareOf } from './shard.ts';
import { endSimulations, verifySolution } from './verify-solution.ts';

const { values: args } = parseArgs({
  options: {
    only: { type: 'string', default: '' },
    stage: { type: 'string' },
    seed: { type: 'string', default: '1' },
    every: { type: 'string', default: '1' },
    show: { type: 'boolean', default: false },
    write: { type: 'boolean', default: false },
  },
});
const all = await finishedProjects();
const wanted = all.filter(({ name }) => name.includes(args.only));
const chosen = shareOf(wanted, Number(args.every));
const recorded = await readProjectCatches();
const catches = new Map(recorded);
let misjudged = 0;
await sideBySide(chosen, async (project) => {
  const isRight = project.kind === 'wrong' ? await isCaught(project) : await passes(project);
  if (!isRight) misjudged += 1;
});
if (args.write) await writeProjectCatches(catches, all);
console.log(`${chosen.length - misjudged} of ${chosen.length} projects get the right verdict`);
// With another seed, or only some stages, a different stage can catch a patch.
const isCompared = !args.write && !args.stage && args.seed === '1';
const stale = isCompared ? describeStale(recorded, catches, ['projects']) : undefined;
if (stale) console.log(stale);
await endSimulations();
process.exitCode = misjudged > 0 || stale || chosen.length === 0 ? 1 : 0;

async function isCaught(project: FinishedProject): Promise<boolean> {
  const before = args.stage ? undefined : catches.get(project.name);
  let result = await verify(project, before);
  if (before && result.verdict !== 'fail') result = await verify(project);
  // An unfinished program can also stop at a method that it hasn't written yet.
  const failed = result.results.find(({ outcome }) => isFailure(outcome) || outcome.kind === 'to-build');
  if (failed) catches.set(project.name, failed.id);
  else catches.delete(project.name);
  console.log(`${project.name}: ${failed ? `caught by ${failed.id} (${failed.property})` : 'SURVIVED'}`);
  if (failed && args.show) console.log((await reportOf(result)).join('\n'));
  return failed !== undefined;
}

async function passes(project: FinishedProject): Promise<boolean> {
  const result = await verify(project);
  const first = result.results.find(({ outcome }) => outcome.kind !== 'passed');
  const seconds = (result.ms / 1000).toFixed(1);
  console.log(`${project.name}: ${first ? `FAILED by ${first.id}` : 'passes'} in ${seconds} s`);
  if (first) console.log((args.show ? await reportOf(result) : outcomeWords(first.outcome)).join('\n'));
  return first === undefined;
}

async function verify(project: FinishedProject, only = args.stage): Promise<VerifyResult> {
  const session = project.lesson.number;
  return verifySolution({
    session,
    languages: [project.language],
    project,
    runtime: 'simulated',
    track: FROM_SCRATCH,
    checks: await loadProjectStages(session),
    only: only?.split(','),
    seed: Number(args.seed),
    untilFailure: true,
    explains: args.show,
  });
}
