import type { Property } from './check.ts';
import { overall, type VerifyResult } from './verdict.ts';

/**
 * Combines the results of the two acts of `dsc verify`. If a promise belongs to both, the live act decides,
 * because the simulated one was a pass.
 */
export function combineActs(simulated: VerifyResult, live: VerifyResult): VerifyResult {
  const judged = new Map([...simulated.results, ...live.results].map((result) => [result.id, result]));
  for (const { id } of live.notJudged) judged.delete(id);
  const results = [...judged.values()];
  return {
    ...live,
    results,
    verdict: overall(results),
    ms: simulated.ms + live.ms,
    acts: [...simulated.acts, ...live.acts],
    notRun: live.notRun.filter(({ id }) => !judged.has(id)),
    notJudged: [...simulated.notJudged, ...live.notJudged],
  };
}

/** Adds the promises that a result doesn't mention to those that weren't judged. */
export function accountFor(promises: readonly Property[], result: VerifyResult, why: string): VerifyResult {
  const mentioned = new Set([...result.results, ...result.notRun, ...result.notJudged].map(({ id }) => id));
  const others = promises
    .filter(({ id }) => !mentioned.has(id))
    .map(({ id, promise }) => ({ id, promise, why }));
  return { ...result, notJudged: [...result.notJudged, ...others] };
}
