import type { CheckContext } from '../../src/verify/authoring.ts';

/** Where random numbers come from: a check context, or one of its streams. */
export type RandomSource = Pick<CheckContext, 'random'>;

/** A stream of random numbers that doesn't change what else the seed decides. */
export function streamOf(context: CheckContext, name: string): RandomSource {
  return { random: () => context.random(name) };
}

/** A random whole number from 0 up to, but not including, `end`. */
export function below(rng: RandomSource, end: number): number {
  return Math.floor(rng.random() * end);
}

/** Picks one of these at random. */
export function oneOf<T>(rng: RandomSource, from: readonly T[]): T {
  return from[below(rng, from.length)]!;
}

/** These in a random order, which is the same in every JavaScript engine. A sort with a random comparator isn't. */
export function shuffled<T>(rng: RandomSource, items: readonly T[]): T[] {
  const left = [...items];
  return items.map(() => left.splice(below(rng, left.length), 1)[0]!);
}
