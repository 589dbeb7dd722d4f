import { expect } from 'vitest';
import { loadFunctions } from '../../src/verify/functions/load-functions.ts';
import { loadChecks } from '../../src/verify/load-checks.ts';
import type { VerifyResult } from '../../src/verify/result.ts';
import { dsc, json, type Run } from './dsc.ts';
import { outcomeAs } from './outcomes.ts';

/** The session that tests run on other platforms. Its nodes use their disks, and its functions use the clock. */
export const SESSION = 2;

/** Both phases, without Docker. With this seed, a function notices a timer that fires early. */
export const VERIFY = ['verify', String(SESSION), '--runtime', 'process', '--seed', '162172', '--json'];

/** How many checks passed in each phase. Expects that the run left none out. */
export function checksPassed(run: Run): { all: number; simulated: number; live: number } {
  const { results, phases } = json(run) as VerifyResult;
  expect(results.filter(({ outcome }) => outcome.kind !== 'passed')).toEqual([]);
  expect(
    outcomeAs(
      'passed',
      results.find(({ id }) => id === 'torn-record'),
    ).facts.join(),
  ).toContain('half a record');
  return { all: results.length, simulated: phases[0]!.checks, live: phases[1]!.checks };
}

/** The same for our solution on this machine, as it is. */
export async function checksPassedHere(): Promise<ReturnType<typeof checksPassed>> {
  const passed = checksPassed(await dsc([...VERIFY, '--solution'], '/'));
  const checks = [...(await loadFunctions(SESSION, 'typescript')), ...(await loadChecks(SESSION))];
  expect(passed.all).toBe(checks.length);
  return passed;
}
