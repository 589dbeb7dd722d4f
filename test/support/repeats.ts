import { shareOf } from '../../accuracy/shard.ts';

/**
 * Cases that repeat one behavior in other sessions or languages. They take turns in CI, as the commit chooses.
 * The matrix sets DSC_REPEATS=all, and runs each file that calls this again (scripts/testing/pieces.ts).
 * @param every 3 runs a third of them. By default, one runs.
 */
export function repeats<Case>(all: readonly Case[], every = all.length): Case[] {
  return process.env.DSC_REPEATS === 'all' ? [...all] : shareOf(all, every);
}
