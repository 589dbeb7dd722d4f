import { sleep } from '../../machine/wait.ts';
import type { Fault } from '../../stack/faults/fault.ts';
import type { Stack } from '../../stack/stack.ts';

/** The shortest and longest time for a fault, ms: enough for timeouts, but short enough to see recoveries. */
const SHORTEST_MS = 1_000;
const LONGEST_MS = 4_000;

/**
 * Injects one random fault after another, and undoes each before the next, until the time is up or the signal
 * aborts. The same random numbers give the same faults on the same nodes.
 * @param random returns 0 <= x < 1
 * @param forMs how long to continue, ms
 */
export async function randomFaults(
  stack: Stack,
  random: () => number,
  forMs: number,
  say: (text: string) => void,
  signal: AbortSignal,
): Promise<void> {
  const deadline = performance.now() + forMs;
  const pick = <T>(list: readonly T[]): T => list[Math.floor(random() * list.length)]!;
  const links = (await stack.wireResponds()) ? (['isolate', 'delay', 'loss'] as const) : [];
  while (performance.now() < deadline && !signal.aborted) {
    const node = pick(stack.services);
    const kind = pick(['kill', 'pause', ...links] as const);
    const lastsMs = SHORTEST_MS + random() * (LONGEST_MS - SHORTEST_MS);
    say(`${kind} ${node} for ${(lastsMs / 1000).toFixed(1)} s`);
    const fault = await stack.faults.inject(randomly(kind, node, random));
    await sleep(Math.min(lastsMs, deadline - performance.now()), signal);
    await stack.faults.undo(fault);
    await sleep(Math.min(500, deadline - performance.now()), signal);
  }
}

function randomly(
  kind: 'kill' | 'pause' | 'isolate' | 'delay' | 'loss',
  node: string,
  random: () => number,
): Fault {
  if (kind === 'delay') return { kind, ms: 200 + random() * 800, node };
  return kind === 'loss' ? { kind, share: 0.3, node } : { kind, node };
}
