/** Finds what the learner's own code has printed. */
import { withoutErrors } from '../../stack/startup/printed-error.ts';
import type { CallResults } from '../functions/test-case.ts';
import type { Prints } from '../result.ts';

/** How many prints are kept at each end. */
const AT_EACH_END = 20;

/** Longer prints are cut off after this many characters. */
const LONGEST = 400;

/** What our own code prints while dsc runs it, besides errors, and what Python adds to a warning. */
const OURS =
  /^\{"ts":[\d.]+,"node":"\w+","event":|^\w+ (sent|starts|ends) task |^\S+: cut off a torn |^The log can't be |^RuntimeWarning: Enable /;

/**
 * In a function's test case.
 * @param call the index of the last call whose prints matter. By default, they all do.
 * @returns undefined if there are none
 */
export function printsOfCalls({ events = [], printed = [] }: CallResults, call?: number): Prints | undefined {
  const end = events.findIndex(([kind, index]) => kind === 'end' && index === call);
  const lines = events
    .slice(0, end < 0 ? undefined : end)
    .flatMap(([kind, line]) => (kind === 'print' ? line : []));
  return printsIn([...lines, ...printed]);
}

/** In a check, each after its node's name. @returns undefined if there are none */
export async function printsOfNodes(context: {
  services: readonly string[];
  output(node: string): Promise<string[]>;
}): Promise<Prints | undefined> {
  const prints: string[][] = [];
  for (const node of context.services)
    prints.push(ownPrints(await context.output(node)).map((text) => `${node} | ${text}`));
  return keepBothEnds(prints.flat());
}

/** @returns undefined if none of these lines is the learner's */
export function printsIn(lines: readonly string[]): Prints | undefined {
  return keepBothEnds(ownPrints(lines));
}

function ownPrints(lines: readonly string[]): string[] {
  const own = withoutErrors(lines.filter((line) => !OURS.test(line)));
  // Node prints a long object with a line for each field.
  const joined = own.join('\n').replace(/(?<=[{[,])\n +|\n *(?=[}\]])/g, ' ');
  return joined.split('\n').filter((text) => text.trim() !== '');
}

function keepBothEnds(prints: string[]): Prints | undefined {
  if (prints.length === 0) return undefined;
  const kept = prints.toSpliced(AT_EACH_END, prints.length - 2 * AT_EACH_END);
  return { texts: kept.map((text) => text.slice(0, LONGEST)), count: prints.length };
}
