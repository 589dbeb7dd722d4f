import type { Verdict } from './outcome.ts';

/** Seeds from this one on are "deep": they turn on features too slow for a guided run. See `CheckContext.turnsOn`. */
export const FIRST_DEEP_SEED = 1_000_000;

/** More than any check's `deepSeeds`, so that runs with neighboring seeds share no bad days. */
const STRIDE = 31;

/** Maps an ordinary seed to the first of its own block of deep seeds. A seed that's already deep stays as it is. */
export function deepSeed(seed: number): number {
  if (seed >= FIRST_DEEP_SEED) return seed;
  // Blocks are counted from seed 1, so seed 0 wraps around to the end.
  const block = (seed + FIRST_DEEP_SEED - 1) % FIRST_DEEP_SEED;
  return FIRST_DEEP_SEED + 1 + STRIDE * block;
}

export interface Seeds {
  first: number;
  /** How many seeds to try. The first one is always tried. */
  count: number;
  /** Whether to continue after a seed that doesn't pass. */
  all?: boolean;
  /** How many seeds are judged at the same time. Default: 1. */
  atOnce?: number;
}

export interface Tried<Result> {
  /** How many seeds were tried. */
  runs: number;
  /** The results that aren't a pass, in the order of their seeds. */
  notPassed: Result[];
  /** The first result that failed, or else the first that didn't pass, or else the very first one. */
  worst: Result;
}

/**
 * Judges one seed after another, until one doesn't pass. Seeds that have begun by then are finished, so a lower
 * seed is never missed, however long it takes.
 */
export async function trySeeds<Result extends { verdict: Verdict | undefined }>(
  { first, count, all = false, atOnce = 1 }: Seeds,
  judge: (seed: number) => Promise<Result>,
): Promise<Tried<Result>> {
  /** By seed. There can be millions of passes, so only the first seed's is kept. */
  const kept = new Map<number, Result>();
  let runs = 0;
  let isOver = false;
  const work = async () => {
    while (runs < Math.max(1, count) && !isOver) {
      const seed = first + runs++;
      const result = await judge(seed);
      if (seed === first || result.verdict !== 'pass') kept.set(seed, result);
      if (result.verdict !== 'pass' && !all) isOver = true;
    }
  };
  await Promise.all(Array.from({ length: atOnce }, work));
  const results = [...kept].sort(([one], [other]) => one - other).map(([, result]) => result);
  const notPassed = results.filter(({ verdict }) => verdict !== 'pass');
  const worst = notPassed.find(({ verdict }) => verdict === 'fail') ?? notPassed[0] ?? results[0]!;
  return { runs, notPassed, worst };
}
