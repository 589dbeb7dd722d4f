import { setTimeout as pause } from 'node:timers/promises';
import { UserError } from './user-error.ts';

/**
 * Polls until the condition returns something other than undefined, null, or false.
 * @param options.withinMs the timeout; everyMs is the time between two polls (default: 20 ms)
 * @returns what the condition returned
 * @throws UserError naming `what` after the timeout, or the signal's reason if it was aborted
 */
export async function until<T>(
  condition: () => Promise<T | undefined | null | false> | T | undefined | null | false,
  options: { withinMs: number; what: string; everyMs?: number; signal?: AbortSignal | undefined },
): Promise<T> {
  const deadline = performance.now() + options.withinMs;
  for (;;) {
    options.signal?.throwIfAborted();
    // Poll again after the deadline, because this process might have been suspended since the last poll.
    const isLast = performance.now() >= deadline;
    const value = await condition();
    if (value !== undefined && value !== null && value !== false) return value;
    if (isLast) {
      throw new UserError(`dsc waited ${options.withinMs} ms for ${options.what}, but it never happened.`, {
        code: 'waited-in-vain',
        fix: 'Run the command again. If this machine is busy, close some programs first.',
      });
    }
    await new Promise((resolve) => setTimeout(resolve, options.everyMs ?? 20));
  }
}

/** Waits this many ms, or until the signal aborts. Never throws. */
export async function sleep(ms: number, signal: AbortSignal | undefined): Promise<void> {
  await pause(Math.max(0, ms), undefined, { signal }).catch(() => {});
}
