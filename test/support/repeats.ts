import { shareOf } from '../../accuracy/shard.ts';

/**
 * Cases that repeat one behavior in other sessions or languages. CI runs one of them, which the commit chooses.
 * The matrix sets DSC_REPEATS=all, and runs each file that calls this again (scripts/testing/pieces.ts).
 */
export function repeats<Case>(all: readonly Case[]): Case[] {
  return process.env.DSC_REPEATS === 'all' ? [...all] : shareOf(all, all.length);
}
