/** Finds the faults in a scenario, so that it can be played without each of them. */
import type { Line } from './scenario.ts';

/** The lines that cause one fault. */
export type FaultLines = readonly Line[];

/** In the order in which they begin. A `restart` forms one fault with the lines that killed its nodes. */
export function faultsIn(lines: readonly Line[]): FaultLines[] {
  const faults: FaultLines[] = [];
  let kills: { node: string; line: Line }[] = [];
  for (const line of lines) {
    const { step } = line;
    if (step.kind === 'fault' && step.fault.kind === 'kill') {
      kills.push({ node: step.fault.node, line });
    } else if (step.kind === 'restart') {
      const ended = kills.filter(({ node }) => step.names.includes(node));
      kills = kills.filter((kill) => !ended.includes(kill));
      faults.push([...ended.map((kill) => kill.line), line]);
    } else if (['fault', 'lose-reply', 'power-cut', 'timeout'].includes(step.kind)) {
      faults.push([line]);
    }
  }
  faults.push(...kills.map(({ line }) => [line]));
  return faults.sort((one, other) => firstNumber(one) - firstNumber(other));
}

/** The scenario's text without a fault. The other lines keep their numbers. */
export function withoutFault(source: string, fault: FaultLines): string {
  const isGone = (index: number) => fault.some(({ number }) => number === index + 1);
  return source
    .split(/\r?\n/)
    .map((text, index) => (isGone(index) ? '' : text))
    .join('\n');
}

function firstNumber(fault: FaultLines): number {
  return Math.min(...fault.map(({ number }) => number));
}
