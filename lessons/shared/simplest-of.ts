import * as fc from 'fast-check';

/** 1, 2, 5, 10, 20, and so on, up to 5,000,000,000,000. */
const ROUND_NUMBERS = Array.from({ length: 13 }, (_, n) => [1, 2, 5].map((digit) => digit * 10 ** n)).flat();

/** A number up to this one is as easy to read as a round one. */
const SMALL = 100;

/**
 * Like `fc.oneof`, but the example that learners see has a value of the first kind, if that shows the mistake, too.
 * Otherwise, a large number shrinks as in `withRoundNumbers`.
 */
export function simplestOf<T>(...kinds: fc.MaybeWeightedArbitrary<T>[]): fc.Arbitrary<T> {
  return withRoundNumbers(fc.oneof({ withCrossShrink: true }, ...kinds) as fc.Arbitrary<T>);
}

/**
 * Generates the same values, but a large number also shrinks to the smallest round one that shows the mistake. So
 * every number between the usual values and the large ones has to be a possible input.
 */
export function withRoundNumbers<T>(values: fc.Arbitrary<T>): fc.Arbitrary<T> {
  return new WithRoundNumbers(values);
}

interface Context {
  /** The context of the wrapped arbitrary. */
  inner: unknown;
  /** What that arbitrary tried first in this value's place. */
  usual?: unknown;
}

/** By itself, fast-check tries one usual value in place of a large one, and none in between. */
class WithRoundNumbers<T> extends fc.Arbitrary<T> {
  readonly #inner: fc.Arbitrary<T>;

  constructor(inner: fc.Arbitrary<T>) {
    super();
    this.#inner = inner;
  }

  generate(...from: Parameters<fc.Arbitrary<T>['generate']>): fc.Value<T> {
    const { value_, context } = this.#inner.generate(...from);
    return new fc.Value(value_, { inner: context });
  }

  canShrinkWithoutContext(_: unknown): _ is T {
    return false;
  }

  *shrink(value: T, context: Context | undefined): Generator<fc.Value<T>, undefined> {
    if (!context) return;
    let { usual } = context;
    for (const smaller of this.#inner.shrink(value, context.inner)) {
      usual ??= smaller.value_;
      yield new fc.Value(smaller.value_, { inner: smaller.context, usual });
    }
    for (const round of roundNumbersBetween(usual, value)) yield new fc.Value(round as T, undefined);
  }
}

/** The smallest comes first. Empty unless both are numbers, and the second is large. */
function roundNumbersBetween(usual: unknown, large: unknown): number[] {
  if (typeof usual !== 'number' || typeof large !== 'number' || Math.abs(large) <= SMALL) return [];
  const between = ROUND_NUMBERS.filter((round) => Math.abs(usual) < round && round < Math.abs(large));
  return between.map((round) => round * Math.sign(large));
}
