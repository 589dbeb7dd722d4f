import { setTimeout as pause } from 'node:timers/promises';

/** Waits this many ms, or until the signal aborts. Never throws. */
export async function sleep(ms: number, signal: AbortSignal | undefined): Promise<void> {
  await pause(Math.max(0, ms), undefined, { signal }).catch(() => {});
}
