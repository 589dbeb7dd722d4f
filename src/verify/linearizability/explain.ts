import { listWords } from '../../systems/display.ts';
import { type CheckHistoryOptions, checkHistory } from './check.ts';
import {
  type Contradiction,
  clientName,
  historyUntil,
  isCompleted,
  type KeyValueOperation,
  type SentRequest,
  withoutResponse,
} from './history.ts';
import { writers } from './key-value-causes.ts';
import { explainContradiction } from './key-value-explanation.ts';
import { describe } from './key-value-words.ts';

/** Why a part of a history isn't linearizable, as plain data. */
export interface Explanation {
  /** A single sentence, for someone who has never seen such a contradiction. */
  sentence: string;
  /** Whether the sentence says what went wrong, rather than only which responses are involved. */
  isSpecific: boolean;
  /** What to draw, in the order of the calls. */
  bars: Bar[];
}

/** An operation, drawn as a bar from its call to its response. */
export interface Bar {
  client: string;
  /** In a learner's words, with the response if it matters: `put x=3`, `get x -> 1`. */
  words: string;
  request?: SentRequest;
  /** ms, by the history's clock. */
  called: number;
  /** ms; absent if the outcome is unknown. */
  returned?: number;
  /**
   * `contradiction`: its response contradicts those of the others with this role; `last`: the response that
   * completed the contradiction; `context`: it might have written what one of them saw, and its own response
   * doesn't matter.
   */
  role: 'contradiction' | 'last' | 'context';
}

const BUDGET_MS = 5_000;
/** The share of the budget that a single check of a history can use. */
const SHARE_OF_ONE = 0.1;

/**
 * Finds the smallest part of a history that can't be explained: first the earliest response that contradicts
 * what was known before, then the fewest responses up to that moment that contradict each other. To leave out
 * a response, the search treats the operation's outcome as unknown, so what remains is a proof, no matter
 * what happened to the other operations.
 * @param operations the operations of one part, as `checkHistory` returns them
 * @param options.budgetMs after this many ms, the explanation is the shortest one found so far. Default:
 * 5,000.
 * @returns undefined if the budget wasn't enough to prove that the part isn't linearizable
 */
export async function explain(
  operations: readonly KeyValueOperation[],
  { budgetMs = BUDGET_MS }: CheckHistoryOptions = {},
): Promise<Explanation | undefined> {
  const deadline = performance.now() + budgetMs;
  /** Whether a history is proven not to be linearizable. False if the check ran out of time. */
  const isWrong = async (history: readonly KeyValueOperation[], maxMs = SHARE_OF_ONE * budgetMs) => {
    const leftMs = Math.min(maxMs, deadline - performance.now());
    const { verdict } = await checkHistory(history, { budgetMs: leftMs });
    return verdict === 'not-linearizable';
  };
  if (!(await isWrong(operations, budgetMs))) return undefined;

  const known = await shortestPrefix(operations, isWrong);
  const latestFirst = known.filter(isCompleted).sort((a, b) => b.response.at - a.response.at);
  const needed = await minimalSubset(latestFirst, (kept) =>
    isWrong(
      known.map((operation) =>
        kept.some((each) => each === operation) ? operation : withoutResponse(operation),
      ),
    ),
  );
  const last = latestFirst.find((operation) => needed.includes(operation))!;
  const contradiction = { operations: needed, last, all: operations };
  const explanation = explainContradiction(contradiction);
  return {
    sentence: explanation ?? listResponses(contradiction),
    isSpecific: explanation !== undefined,
    bars: barsOf(contradiction),
  };
}

/** The history up to the first response that can't be right. */
async function shortestPrefix(
  operations: readonly KeyValueOperation[],
  isWrong: (history: readonly KeyValueOperation[]) => Promise<boolean>,
): Promise<KeyValueOperation[]> {
  const moments = operations.flatMap(({ response }) => response?.at ?? []).sort((a, b) => a - b);
  let right = -1;
  let wrong = moments.length - 1;
  while (wrong - right > 1) {
    const middle = (right + wrong) >> 1;
    if (await isWrong(historyUntil(operations, moments[middle]!))) wrong = middle;
    else right = middle;
  }
  return historyUntil(operations, moments[wrong]!);
}

/**
 * QuickXplain (Junker 2004). Prefers items near the front.
 * @param items together, they have the property
 * @param holds whether these items have the property; adding items must never remove it
 * @returns a subset that has the property, and would lose it without any one of its items
 */
async function minimalSubset<Item>(
  items: readonly Item[],
  holds: (items: readonly Item[]) => Promise<boolean>,
): Promise<Item[]> {
  const reduce = async (given: readonly Item[], changed: boolean, rest: readonly Item[]): Promise<Item[]> => {
    if (changed && (await holds(given))) return [];
    if (rest.length === 1) return [...rest];
    const front = rest.slice(0, rest.length >> 1);
    const back = rest.slice(rest.length >> 1);
    const fromBack = await reduce([...given, ...front], true, back);
    const fromFront = await reduce([...given, ...fromBack], fromBack.length > 0, front);
    return [...fromFront, ...fromBack];
  };
  return reduce([], false, items);
}

function barsOf(contradiction: Contradiction): Bar[] {
  const { operations, last } = contradiction;
  const roleOf = (operation: KeyValueOperation): Bar['role'] => {
    if (operation === last) return 'last';
    return operations.some((each) => each === operation) ? 'contradiction' : 'context';
  };
  return [...operations, ...writers(contradiction)]
    .sort((a, b) => a.called - b.called)
    .map((operation) => ({
      client: operation.client,
      words: describe(operation.input, operation.response?.output),
      ...(operation.request && { request: operation.request }),
      called: operation.called,
      ...(operation.response && { returned: operation.response.at }),
      role: roleOf(operation),
    }));
}

/** The fallback if `explainContradiction` gives no sentence: lists the responses in the order of their calls. */
function listResponses({ operations, last }: Contradiction): string {
  const inWords = ({ client, input, response }: KeyValueOperation) =>
    `${clientName(client)}'s "${describe(input, response?.output)}"`;
  const earlier = operations.filter((operation) => operation !== last).sort((a, b) => a.called - b.called);
  const where = last.request ? ` at ${last.request.node}` : '';
  const given = earlier.length > 0 ? `, given ${listWords(earlier.map(inWords))}` : '';
  return `${inWords(last)}${where} is impossible with one copy${given}.`;
}
