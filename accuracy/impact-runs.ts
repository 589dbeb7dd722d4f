/**
 * Finds the runs in which each function's listed mutants break a rule, and writes them to `lessons/session-NN/impact-runs.ts`.
 * The short search tries those, because learners make the same mistakes. Small, scripted runs are preferred.
 *   npm run accuracy -- impact-runs [session...]
 */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { availableSessions, sessionFolder } from '../src/course/lessons/sessions.ts';
import { GUIDED } from '../src/course/workspace/track.ts';
import { lessonsPath } from '../src/machine/package-root.ts';
import type { Check } from '../src/verify/check.ts';
import type { FunctionCheck } from '../src/verify/functions/function-check.ts';
import type { ImpactRuns } from '../src/verify/load-checks.ts';
import type { Job } from '../src/verify/pool/jobs.ts';
import { prepare } from '../src/verify/pool/prepare.ts';
import { Workers } from '../src/verify/pool/workers.ts';
import { FIRST_DEEP_SEED } from '../src/verify/seeds.ts';
import { loadSuite } from '../src/verify/suite.ts';
import { jobsFor, SHORT_SEARCH, showsImpact } from '../src/verify/virtual/impact.ts';
import { mutantsOf, nameOf } from './alteration.ts';
import { sideBySide } from './batch.ts';
import { readCatches } from './results.ts';
import { withCode } from './solution.ts';

const catches = await readCatches();
const named = process.argv.slice(2).map(Number);
await sideBySide(named.length > 0 ? named : await availableSessions(), async (session) => {
  const workers = new Workers(1);
  const { functions, checks } = await loadSuite(GUIDED, session);
  const found: ImpactRuns = {};
  for (const each of functions) {
    const runs = await impactRunsOf(each, session, checks, workers);
    if (runs.length > 0) found[each.id] = runs;
  }
  await workers.close();
  const file = join(lessonsPath(), sessionFolder(session), 'impact-runs.ts');
  const comment =
    '/** The runs that the search for impact tries first for each function. Written by `npm run accuracy -- impact-runs`. */';
  await writeFile(file, `${comment}\nexport const impactRuns = ${JSON.stringify(found)};\n`);
  await execa('biome', ['format', '--write', file], { preferLocal: true });
});

/** @returns a few runs that cover the function's mutants, with the one that covers the most first */
async function impactRunsOf(
  own: FunctionCheck,
  session: number,
  checks: readonly Check[],
  workers: Workers,
): Promise<Job[]> {
  const badDay = checks.at(-1)!;
  const candidates = jobsFor(own, checks, 1).filter(({ seed }) => seed < FIRST_DEEP_SEED);
  const scripted = candidates.filter(({ id }) => id !== badDay.id);
  const days = candidates.filter(({ id }) => id === badDay.id);
  const smallDays = (badDay.sizes ?? []).slice(0, 2).flatMap((size) => days.map((day) => ({ ...day, size })));
  const hits = new Map<Job, number>();
  const bestFirst = (jobs: Job[]) =>
    jobs.toSorted((one, other) => (hits.get(other) ?? 0) - (hits.get(one) ?? 0));
  for (const alteration of await mutantsOf(session)) {
    const caught = catches.get(nameOf(alteration));
    if (alteration.language !== 'typescript' || caught?.function !== own.id || !caught.check) continue;
    const catcher = scripted.filter(({ id }) => id === caught.check);
    const groups = [[...new Set([...catcher, ...scripted])], smallDays, days].map(bestFirst);
    const found = await withCode({ session, languages: ['typescript'], alteration }, async (code) => {
      workers.setUp(await prepare(code));
      return clearestRun(groups, workers);
    });
    if (found) hits.set(found, (hits.get(found) ?? 0) + 1);
    console.log(`session ${nameOf(alteration)}: ${found?.id ?? 'no run found'}`);
  }
  return bestFirst([...hits.keys()]);
}

/** In the first group that has a failing job, the first one that shows the harm, or else the first one that fails. */
async function clearestRun(groups: Job[][], workers: Workers): Promise<Job | undefined> {
  for (const jobs of groups) {
    let broken: Job | undefined;
    for (const job of jobs) {
      const result = await workers.judge({ ...job, maxWork: SHORT_SEARCH.maxWork });
      if (showsImpact(result)) return job;
      // Another run might show this bug with less work.
      if (result.unsimulated && !result.unsimulated.isLoop) break;
      if (result.outcome.kind === 'broken') broken ??= job;
    }
    if (broken) return broken;
  }
  return undefined;
}
