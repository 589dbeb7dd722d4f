import { sleep } from '../../machine/wait.ts';
import { definitionOf, type RandomChoices, randomFaultsOn } from '../../stack/faults/fault.ts';
import type { Stack } from '../../stack/stack.ts';

/** The shortest and longest time for a fault, ms: enough for timeouts, but short enough to see recoveries. */
const SHORTEST_MS = 1_000;
const LONGEST_MS = 4_000;

/** The time between two faults, ms. */
const BETWEEN_MS = 500;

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
  const hasLinks = stack.services.length > 1 && (await stack.proxyResponds());
  const kinds = [...randomFaultsOn('nodes'), ...(hasLinks ? randomFaultsOn('links') : [])];
  const choices = choicesAmong(stack.services, random);
  while (performance.now() < deadline && !signal.aborted) {
    const drawn = pick(kinds, random).draw(choices);
    const lastsMs = SHORTEST_MS + random() * (LONGEST_MS - SHORTEST_MS);
    const isOnProcess = drawn.kind === 'kill' || drawn.kind === 'pause';
    if (isOnProcess && (await stack.state(drawn.node)).status !== 'running') {
      // A node that was already dead or paused stays that way.
      await sleep(Math.min(BETWEEN_MS, deadline - performance.now()), signal);
      continue;
    }
    say(`${definitionOf(drawn).words(drawn)} for ${(lastsMs / 1000).toFixed(1)} s`);
    const fault = await stack.faults.inject(drawn);
    await sleep(Math.min(lastsMs, deadline - performance.now()), signal);
    await stack.faults.undo(fault);
    await sleep(Math.min(BETWEEN_MS, deadline - performance.now()), signal);
  }
}

function choicesAmong(nodes: readonly string[], random: () => number): RandomChoices {
  const others = (node: string) => nodes.filter((other) => other !== node);
  const link = (): [string, string] => {
    const from = pick(nodes, random);
    return [from, pick(others(from), random)];
  };
  return {
    node: () => pick(nodes, random),
    link,
    halves() {
      const [inside, outside] = link();
      const group = others(outside).filter((node) => node === inside || random() < 0.5);
      return [group, nodes.filter((node) => !group.includes(node))];
    },
    // Long enough for a person to notice.
    delayMs: () => 200 + random() * 800,
  };
}

/** @param list not empty */
function pick<T>(list: readonly T[], random: () => number): T {
  return list[Math.floor(random() * list.length)]!;
}
