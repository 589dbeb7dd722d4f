import { isCompleted, type KeyValueOperation } from './history.ts';
import { ABSENT, type KeyState, stateKey } from './key-value.ts';
import { REJECTED, step } from './key-value-model.ts';

/** A prefix of a linearization: the operations that have taken effect, as a bit set, and the state after them. */
interface Configuration {
  readonly done: bigint;
  readonly state: KeyState;
}

/** A search pauses after this many configurations: about a millisecond. */
const PAUSE_EVERY = 200;
/** A search gives up after this many configurations. Each one takes a few hundred bytes of memory. */
const MAX_CONFIGURATIONS = 1_000_000;

/**
 * Looks for an order of the operations in which every response is right. Wing and Gong (1993) build the order
 * from the front: the next operation is one that was called before any of those still missing had returned.
 * Lowe (2017) adds a cache, because many orders lead to the same configuration, and one visit is enough.
 *
 * An operation without a response can take effect at any time after its call, or never. So of two
 * configurations that differ only in such operations, the one that has used fewer can do whatever the other
 * can.
 * @param operations the operations on one key
 * @returns a search that yields now and then, and in the end returns whether there's such an order, or
 * undefined if it gave up
 */
export function* findOrder(
  operations: readonly KeyValueOperation[],
): Generator<void, boolean | undefined, void> {
  // The last configuration pushed is tried first, so the operation that returned first comes last here, and
  // those without a response come first.
  const all = operations
    .toSorted((a, b) => (b.response?.at ?? Infinity) - (a.response?.at ?? Infinity) || b.called - a.called)
    .map((operation, index) => ({ ...operation, bit: 1n << BigInt(index) }));
  const returned = all.filter(isCompleted).reverse();
  const mustBeDone = returned.reduce((bits, { bit }) => bits | bit, 0n);

  /**
   * For each state and each set of completed operations with a response: which operations without one had
   * taken effect.
   */
  const visited = new Map<string, bigint[]>();
  const wasVisited = ({ done, state }: Configuration) => {
    const key = `${(done & mustBeDone).toString(36)} ${stateKey(state)}`;
    const others = done & ~mustBeDone;
    const before = visited.get(key) ?? [];
    if (before.some((fewer) => (fewer & others) === fewer)) return true;
    visited.set(key, [...before, others]);
    return false;
  };

  const open: Configuration[] = [{ done: 0n, state: ABSENT }];
  for (let count = 1; open.length > 0; count++) {
    if (count % PAUSE_EVERY === 0) yield;
    if (count > MAX_CONFIGURATIONS) return undefined;
    const configuration = open.pop()!;
    const { done, state } = configuration;
    const first = returned.find(({ bit }) => (done & bit) === 0n);
    if (first === undefined) return true;
    if (wasVisited(configuration)) continue;
    for (const { bit, called, input, response } of all) {
      if ((done & bit) !== 0n || called > first.response.at) continue;
      const next = step(state, input, response?.output);
      if (next !== REJECTED) open.push({ done: done | bit, state: next });
    }
  }
  return false;
}
