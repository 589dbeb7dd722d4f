import { setImmediate as eventLoopTurn } from 'node:timers/promises';
import type { KeyValueOperation } from './history.ts';
import { relevant } from './key-value-causes.ts';
import { findOrder } from './search.ts';

export interface CheckHistoryOptions {
  /** After this many ms, whatever isn't decided is unknown. Default: 10,000. */
  budgetMs?: number;
}

export type HistoryVerdict =
  | { verdict: 'linearizable' }
  /** `part` is the key whose operations have no valid order. */
  | { verdict: 'not-linearizable'; part: string; operations: readonly KeyValueOperation[] }
  /** Not decided within the budget. The other verdicts are never guesses. */
  | { verdict: 'unknown' };

const BUDGET_MS = 10_000;

/**
 * Decides whether a history is linearizable: whether its operations can be ordered so that every response is
 * right, and any operation that returned before another was called also comes before it.
 *
 * The operations on each key are a part that's checked separately, which takes far less time: a history is
 * linearizable if and only if each part is (Herlihy and Wing 1990 call this locality; Horn and Kroening 2015,
 * P-compositionality). All parts make progress in turn, so that a hard one doesn't hide another that's wrong.
 */
export async function checkHistory(
  operations: readonly KeyValueOperation[],
  { budgetMs = BUDGET_MS }: CheckHistoryOptions = {},
): Promise<HistoryVerdict> {
  const deadline = performance.now() + budgetMs;
  const parts = Map.groupBy(operations, ({ input }) => input.key);
  const searches = new Map([...parts].map(([part, members]) => [part, findOrder(relevant(members))]));
  let isKnown = true;
  while (searches.size > 0) {
    if (performance.now() > deadline) return { verdict: 'unknown' };
    for (const [part, search] of searches) {
      const { done, value } = search.next();
      if (!done) continue;
      if (value === false) return { verdict: 'not-linearizable', part, operations: parts.get(part)! };
      if (value === undefined) isKnown = false;
      searches.delete(part);
    }
    await eventLoopTurn();
  }
  return { verdict: isKnown ? 'linearizable' : 'unknown' };
}
