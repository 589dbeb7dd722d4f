/**
 * CI has time for only a share of the mutants and variants, and for only a few seeds. The commit's hash chooses them,
 * so the same commit always gets the same ones, and the next commit gets others. DSC_SHARD overrides the hash.
 */
import { spawnSync } from 'node:child_process';
import { packagePath } from '../src/machine/package-root.ts';

/** Five hexadecimal digits make a number of about a million, which is easy to copy. */
const HASH_DIGITS = 5;

let chosen: number | undefined;

/**
 * The number that chooses shares and first seeds: DSC_SHARD, or the start of the commit's hash, or 0 without git.
 * The first call prints it.
 * @throws Error if DSC_SHARD isn't a whole number
 */
export function shard(): number {
  if (chosen === undefined) {
    const { number, source } = findShard();
    console.log(`DSC_SHARD=${number} (${source})`);
    chosen = number;
  }
  return chosen;
}

function findShard(): { number: number; source: string } {
  const given = process.env.DSC_SHARD;
  if (given) {
    if (!/^\d+$/.test(given)) throw new Error(`DSC_SHARD must be a whole number, but it's "${given}".`);
    return { number: Number(given), source: 'from the environment' };
  }
  const git = spawnSync('git', ['rev-parse', 'HEAD'], { cwd: packagePath(), encoding: 'utf8' });
  if (git.status !== 0) return { number: 0, source: "git doesn't know the commit" };
  const hash = git.stdout.slice(0, HASH_DIGITS);
  return { number: Number.parseInt(hash, 16), source: `from commit ${hash}` };
}

/**
 * Every nth item of a list, starting where the shard says. Consecutive shards get all items between them.
 * @param every 1 returns the whole list, 2 half of it
 */
export function shareOf<Item>(all: readonly Item[], every: number): Item[] {
  if (every === 1) return [...all];
  const first = shard() % every;
  return all.filter((_, index) => index % every === first);
}
