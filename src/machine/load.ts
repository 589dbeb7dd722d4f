import { availableParallelism, loadavg } from 'node:os';
import { isWindows } from './system.ts';

/** Windows counts CPU time in ticks of 15.6 ms, so a short busy loop would often seem to get none at all. */
const SPINS_MS = isWindows ? [80] : [4, 4, 4];

/** A busy loop this long has to share its CPU if the machine is really overloaded, ms. */
const CONFIRM_MS = 150;

/**
 * How many times longer things take right now than on an idle machine. Takes 12 ms of CPU time, or 80 on
 * Windows, which has no load average.
 * @param most a larger result is returned only if a longer busy loop confirms it
 */
export function measureSlowness(most: number): number {
  const load = (loadavg()[0] ?? 0) / availableParallelism();
  const spins = SPINS_MS.map((ms) => contention(ms) ?? most).sort((a, b) => a - b);
  const slowness = Math.max(1, load, spins[Math.floor(spins.length / 2)]!);
  if (slowness <= most) return slowness;
  // The load average lags by a minute, and in a container, it's that of the whole host.
  return (contention(CONFIRM_MS) ?? most) < 2 ? most : slowness;
}

/** Wall time divided by CPU time for a busy loop: 1 if the loop had the CPU to itself, 2 if it had half of it. */
function contention(ms: number): number | undefined {
  const cpu = process.cpuUsage();
  const began = performance.now();
  while (performance.now() - began < ms);
  const used = process.cpuUsage(cpu);
  const usedMs = (used.user + used.system) / 1000;
  return usedMs > 0.5 ? (performance.now() - began) / usedMs : undefined;
}

/** Waiting times are extended by at most this factor. */
export const MAX_TIMEOUT_SCALE = 12;

/**
 * How many times longer than usual to wait, from 1 to `MAX_TIMEOUT_SCALE`. The environment variable DSC_TIMEOUT_SCALE sets a
 * lower bound.
 */
export function timeoutScaleFactor(slowness = measureSlowness(MAX_TIMEOUT_SCALE)): number {
  return Math.min(MAX_TIMEOUT_SCALE, Math.max(1, Number(process.env.DSC_TIMEOUT_SCALE) || 1, slowness));
}
