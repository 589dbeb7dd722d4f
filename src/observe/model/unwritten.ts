import { NOT_IMPLEMENTED, stubsIn } from '../../verify/report/not-implemented.ts';
import type { Happening } from './cluster-model.ts';

/** An older error could be from code that has been replaced since, ms. */
const RECENT_MS = 6_000;

/** How long the errors have to continue, ms. What a node printed before we began to watch arrives all at once. */
const LASTING_MS = 1_000;

/**
 * A sentence that names the stubs whose errors the nodes keep printing; empty if there are none.
 * @param now epoch ms
 */
export function unwrittenWords(happenings: readonly Happening[], now: number): string {
  const errors = happenings
    .filter((happening) => happening.type === 'log')
    .filter(({ at, trace, text }) => !trace && at > now - RECENT_MS && NOT_IMPLEMENTED.test(text));
  const times = errors.map(({ at }) => at);
  if (Math.max(...times) - Math.min(...times) < LASTING_MS) return '';
  const stubs = stubsIn(errors.map(({ text }) => text))!;
  return `The nodes call code that isn't finished yet: ${stubs.sort().join(', ')}`;
}
