/** The main decision of `dsc verify`: which checks go to live nodes, and which result counts. */
import type { Check, Property } from './check.ts';
import { LIVE_ONLY } from './pool/jobs.ts';
import { overall, type VerifyResult } from './verdict.ts';

/** What a learner wants judged. */
export interface Wanted {
  functions: readonly Property[];
  checks: readonly Check[];
  /** Whether live nodes are ruled out. */
  onlySimulated: boolean;
}

/** What's left for live nodes to do. */
export interface LiveAct {
  checks: readonly Check[];
  /** Whether the code has passed in virtual time, so that there's a verdict even if this act is put off. */
  canWait: boolean;
  /** The result that counts, given that of the live nodes. */
  conclude(live: VerifyResult): VerifyResult;
}

/** Whether live nodes can judge a check. One that needs many seeds would take them minutes. */
export function canBeLive({ seeds }: Check): boolean {
  return seeds === undefined;
}

/**
 * Decides what follows the act in virtual time.
 * @param virtual its result; undefined if it was left out
 * @returns undefined if live nodes aren't used, so that the result in virtual time counts
 */
export function decideLiveAct(wanted: Wanted, virtual: VerifyResult | undefined): LiveAct | undefined {
  if (!virtual) return alone(wanted);
  if (wanted.onlySimulated) return undefined;
  if (virtual.verdict === 'pass') return afterPass(wanted, virtual);
  if (virtual.verdict === 'inconclusive') return insteadOfSimulation(wanted, virtual);
  return undefined;
}

function alone({ functions, checks }: Wanted): LiveAct {
  const why = '--live leaves out everything that needs virtual time.';
  return {
    checks: checks.filter(canBeLive),
    canWait: false,
    conclude: (live) => accountFor([...functions, ...checks], live, why),
  };
}

/** Live nodes get only the checks that say why they need them. */
function afterPass(wanted: Wanted, virtual: VerifyResult): LiveAct | undefined {
  const checks = wanted.checks.filter(({ live }) => live !== undefined);
  if (checks.length === 0) return undefined;
  return { checks, canWait: true, conclude: (live) => combine(virtual, live) };
}

/** If the nodes can't be simulated, only the functions' results count, and live nodes get all they can judge. */
function insteadOfSimulation({ functions, checks }: Wanted, virtual: VerifyResult): LiveAct | undefined {
  const problem = virtual.results.find(({ problem }) => problem?.code === LIVE_ONLY)?.problem;
  if (!problem || !checks.some(canBeLive)) return undefined;
  const results = virtual.results.filter(({ id }) => functions.some((each) => each.id === id));
  const acts = virtual.acts.map((act) => ({ ...act, checks: results.length }));
  const why = `${problem.why} That rules out virtual time.`;
  return {
    checks: checks.filter(canBeLive),
    canWait: false,
    conclude: (live) => accountFor(checks, combine({ ...virtual, results, acts }, live), why),
  };
}

/** If a promise belongs to both acts, the live one decides. */
function combine(virtual: VerifyResult, live: VerifyResult): VerifyResult {
  const judged = new Map([...virtual.results, ...live.results].map((result) => [result.id, result]));
  for (const { id } of live.notJudged) judged.delete(id);
  const results = [...judged.values()];
  return {
    ...live,
    results,
    verdict: overall(results),
    ms: virtual.ms + live.ms,
    acts: [...virtual.acts, ...live.acts],
    notRun: live.notRun.filter(({ id }) => !judged.has(id)),
    notJudged: [...virtual.notJudged, ...live.notJudged],
  };
}

/** Adds the promises that a result doesn't mention to those that weren't judged. */
function accountFor(promises: readonly Property[], result: VerifyResult, why: string): VerifyResult {
  const mentioned = new Set([...result.results, ...result.notRun, ...result.notJudged].map(({ id }) => id));
  const others = promises
    .filter(({ id }) => !mentioned.has(id))
    .map(({ id, promise }) => ({ id, promise, why }));
  return { ...result, notJudged: [...result.notJudged, ...others] };
}
