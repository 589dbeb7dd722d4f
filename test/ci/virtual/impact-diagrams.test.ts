/** What a report draws below a function's failure, for the mutants of a session. */

import { Chalk } from 'chalk';
import { afterAll, expect, test } from 'vitest';
import { mutantsOf, nameOf } from '../../../accuracy/alteration.ts';
import { readCatches } from '../../../accuracy/results.ts';
import { withCode } from '../../../accuracy/solution.ts';
import { renderEnding } from '../../../src/cli/output/timeline.ts';
import { availableSessions } from '../../../src/course/lessons/sessions.ts';
import { loadImpactRuns } from '../../../src/verify/load-checks.ts';
import type { BrokenProperty } from '../../../src/verify/outcome.ts';
import type { Job } from '../../../src/verify/pool/jobs.ts';
import { prepare } from '../../../src/verify/pool/prepare.ts';
import { Workers } from '../../../src/verify/pool/workers.ts';
import { SHORT_SEARCH } from '../../../src/verify/virtual/impact.ts';
import { repeats } from '../../support/repeats.ts';

const PLAIN = new Chalk({ level: 0 });
const ROOMS = [3, 4, 5, 6, 8, 11, Infinity];

const workers = new Workers(1);
afterAll(() => workers.close());

const catches = await readCatches();
const mutants = (await Promise.all(repeats(await availableSessions()).map(mutantsOf))).flat();
const inFunctions = mutants.flatMap((mutant) => {
  const caught = catches.get(nameOf(mutant));
  const isShown = mutant.language === 'typescript' && caught?.function && caught.check && !caught.isDeep;
  return isShown ? { name: nameOf(mutant), mutant, id: caught.function!, check: caught.check } : [];
});
/** Mutants that fail the same function and the same check usually fail the same expectation, too. */
const cases = [...Map.groupBy(inFunctions, ({ id, check }) => `${id} ${check}`).values()].map(
  ([first]) => first!,
);

/** The first failure with an impact, and those before it. */
async function failuresIn(jobs: readonly Job[]): Promise<BrokenProperty[]> {
  const failures: BrokenProperty[] = [];
  for (const job of jobs) {
    const { outcome } = await workers.judge({ ...job, maxWork: SHORT_SEARCH.maxWork });
    if (outcome.kind === 'broken') failures.push(outcome);
    if (failures.at(-1)?.impact) break;
  }
  return failures;
}

test.for(cases)('a diagram has every step that its check names: $name', async ({ mutant, id }) => {
  const jobs = (await loadImpactRuns(mutant.session))[id] ?? [];
  const solution = { session: mutant.session, languages: [mutant.language], alteration: mutant };
  const failures = await withCode(solution, async (code) => {
    workers.setUp(await prepare(code));
    return failuresIn(jobs);
  });
  for (const { impact, timeline } of failures) {
    const steps = timeline.rows.filter(({ isProof }) => isProof);
    if (impact) expect(steps, impact).not.toEqual([]);
    for (const room of ROOMS) {
      const lines = renderEnding(timeline, PLAIN, 2_000, room);
      expect(lines.length).toBeLessThanOrEqual(room);
      if (room === Infinity) expect(lines.length > 0).toBe(steps.length > 0);
      if (lines.length === 0) continue;
      for (const { label } of steps) expect(lines.join('\n')).toContain(label.trim());
      expect(lines.at(-1)).toContain(steps.at(-1)!.label.trim());
    }
  }
});
