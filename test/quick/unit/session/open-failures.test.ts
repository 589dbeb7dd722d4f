import { expect, test } from 'vitest';
import { updateFailures } from '../../../../src/session/open-failures.ts';
import { type PlanOptions, planVerify } from '../../../../src/session/plan.ts';
import type { Outcome } from '../../../../src/verify/outcome.ts';
import type { VerifyResult } from '../../../../src/verify/result.ts';
import { courseIn } from '../../../support/course-folder.ts';
import { BROKEN, PASSED, TOO_BUSY } from '../../../support/outcomes.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

test("a failure's seed is used until that check passes with it", async () => {
  const course = await courseIn(await temporaryFolder(), '7');
  const plan = (options: Partial<PlanOptions> = {}) => planVerify({ check: [], ...options }, course);
  /** @returns the next run's plan */
  const run = async (id: string, outcome: Outcome, options: Partial<PlanOptions> = {}) => {
    const { target, seed, phases } = await plan(options);
    const result = { seed, results: [{ id, outcome }], needLive: options.simulated ? [id] : [] };
    await updateFailures(target, result as VerifyResult, phases);
    return plan();
  };
  const kept = { seed: 7 };

  expect(await run('rare', BROKEN, kept)).toMatchObject(kept);
  expect(await run('rare', TOO_BUSY)).toMatchObject(kept);
  for (const options of [{ seed: 8 }, { live: true }, { simulated: true }, { session: '6', seed: 7 }])
    expect(await run('rare', PASSED, options), JSON.stringify(options)).toMatchObject(kept);
  expect(await run('typo', BROKEN, { seed: 9 })).toMatchObject({ seed: 9 });
  expect(await run('typo', PASSED)).toMatchObject(kept);
  expect(await run('rare', PASSED)).toMatchObject({ failure: undefined });
});
