/** What the long runs of all systems share. See `LongRun`. */
import { type CheckContext, lookAt } from '../../src/verify/authoring.ts';

export const MINUTE_MS = 60_000;

/** Lets minutes pass, with the nodes' timers firing. @param everySecond what clients do meanwhile */
export async function passMinutes(
  context: CheckContext,
  minutes: number,
  everySecond?: () => unknown,
): Promise<void> {
  const endsAt = performance.now() + minutes * MINUTE_MS;
  while (performance.now() < endsAt) await Promise.all([everySecond?.(), context.elapse(1_000)]);
}

/**
 * Expects a node to have sent a request lately, whether or not it arrived.
 * @param withinMs several times the interval that the contract asks for
 */
export async function expectStillSending(
  context: CheckContext,
  expected: string,
  link: { from: string; to?: string; path?: string },
  withinMs: number,
): Promise<void> {
  const last = (await context.proxy.messages(link)).at(-1);
  const silentMs = Date.now() - (last?.sentAt ?? 0);
  context.expect(silentMs <= withinMs, {
    expected,
    seen: last ? `it last did ${(silentMs / 1_000).toFixed(1)} s ago` : "it hasn't for a long time",
    about: { nodes: [link.from] },
    shownBy: [last, lookAt(link.from, 'has sent no such request since')],
  });
}
