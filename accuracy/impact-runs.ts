/**
 * Finds the runs in which each function's listed mutants do harm, and writes them to `lessons/session-NN/impact-runs.ts`.
 * "See it break" tries those first, because learners make the same mistakes.
 *   npm run accuracy -- impact-runs [session...]
 */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { availableSessions, sessionFolder } from '../src/course/lessons/sessions.ts';
import { GUIDED } from '../src/course/workspace/track.ts';
import { lessonsPath } from '../src/machine/package-root.ts';
import type { ImpactRuns } from '../src/verify/load-checks.ts';
import type { Job } from '../src/verify/pool/jobs.ts';
import { prepare } from '../src/verify/pool/prepare.ts';
import { Workers } from '../src/verify/pool/workers.ts';
import { FIRST_DEEP_SEED } from '../src/verify/seeds.ts';
import { loadSuite } from '../src/verify/suite.ts';
import { jobsFor, showsImpact } from '../src/verify/virtual/impact.ts';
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
    const candidates = jobsFor(each, checks, 1).filter(({ seed }) => seed < FIRST_DEEP_SEED);
    const runs = await impactRunsOf(each.id, session, candidates, workers);
    if (runs.length > 0) found[each.id] = runs;
  }
  await workers.close();
  const file = join(lessonsPath(), sessionFolder(session), 'impact-runs.ts');
  const comment =
    '/** The runs that the search for impact tries first for each function. Written by `npm run accuracy -- impact-runs`. */';
  await writeFile(file, `${comment}\nexport const impactRuns = ${JSON.stringify(found)};\n`);
  await execa('biome', ['format', '--write', file], { preferLocal: true });
});

/** @returns the fewest candidates found that cover the function's mutants, with the one that covers the most first */
async function impactRunsOf(
  name: string,
  session: number,
  candidates: Job[],
  workers: Workers,
): Promise<Job[]> {
  const hits = new Map<Job, number>();
  const bestFirst = () => [...hits].sort(([, one], [, other]) => other - one).map(([job]) => job);
  for (const alteration of await mutantsOf(session)) {
    const caught = catches.get(nameOf(alteration));
    if (alteration.language !== 'typescript' || caught?.function !== name || !caught.check) continue;
    const catcher = candidates.filter(({ id }) => id === caught.check);
    const withImpact = await withCode({ session, languages: ['typescript'], alteration }, async (code) => {
      workers.setUp(await prepare(code));
      for (const job of new Set([...bestFirst(), ...catcher, ...candidates])) {
        const result = await workers.judge(job);
        if (showsImpact(result)) return job;
        if (result.unsimulated) break;
      }
      return undefined;
    });
    if (withImpact) hits.set(withImpact, (hits.get(withImpact) ?? 0) + 1);
    console.log(`session ${nameOf(alteration)}: ${withImpact?.id ?? 'no harm found'}`);
  }
  return bestFirst();
}
