/** Tells quiet measurements from disturbed ones. A virtual machine shares its CPUs with machines that it can't see. */
import { existsSync, readFileSync } from 'node:fs';
import { median } from './median.ts';

/** A run is disturbed if other machines took more than this share of the CPU time. */
const MAX_STOLEN_SHARE = 0.03;

/** How many disturbed runs are repeated. */
const SPARE_RUNS = 2;

/** A result, ms, and whether the machine was disturbed while it was measured. */
export interface Measured {
  ms: number;
  isDisturbed: boolean;
}

/**
 * Measures several times. Which runs count depends only on the machine, never on their results.
 * @param measure returns a duration, ms
 * @returns the median of the quietest runs
 */
export async function quietMedian(runs: number, measure: () => Promise<number>): Promise<Measured> {
  const all: { ms: number; stolen: number }[] = [];
  const quiet = () => all.filter(({ stolen }) => stolen <= MAX_STOLEN_SHARE).length;
  while (quiet() < runs && all.length < runs + SPARE_RUNS) {
    const before = cpuTicks();
    const ms = await measure();
    const after = cpuTicks();
    all.push({ ms, stolen: (after.stolen - before.stolen) / Math.max(1, after.all - before.all) });
  }
  const quietest = all.toSorted((one, other) => one.stolen - other.stolen).slice(0, runs);
  return { ms: median(quietest.map(({ ms }) => ms)), isDisturbed: quiet() < runs };
}

/** All CPU time since the machine started, and its "steal time" (see proc_stat(5)). Only Linux reports them. */
function cpuTicks(): { all: number; stolen: number } {
  if (!existsSync('/proc/stat')) return { all: 0, stolen: 0 };
  const ticks = readFileSync('/proc/stat', 'utf8').split(/\s+/, 9).slice(1).map(Number);
  return { all: ticks.reduce((sum, each) => sum + each), stolen: ticks.at(-1)! };
}
