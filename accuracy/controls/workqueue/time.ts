import { setTimeout as sleep } from 'node:timers/promises';
import { env } from './env.ts';

/** Node fires a longer timer immediately. */
export const LONGEST_TIMER_MS = 2 ** 31 - 1;

export function now(): number {
  return Date.now() + env.skewMs;
}

export function backoff(failures: number, baseMs: number, maxMs: number): number {
  const ceiling = Math.min(baseMs * 2 ** (failures - 1), maxMs);
  return Math.ceil((ceiling * (1 + Math.random())) / 2);
}

/** Waits for `ms` or until the signal aborts, and returns whether the full time has passed. */
export async function pause(ms: number, signal: AbortSignal): Promise<boolean> {
  for (let left = ms; left > 0 && !signal.aborted; left -= LONGEST_TIMER_MS) {
    await sleep(Math.min(left, LONGEST_TIMER_MS), undefined, { signal }).catch(() => {});
  }
  return !signal.aborted;
}
