/** Reads what follows `dsc chaos` as a step of a scenario. */
import type { Lesson } from '../../course/lessons/lesson.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import { ROLES } from '../../scenario/scenario.ts';
import { type Action, CLIENT, parseWords } from '../../scenario/step.ts';
import { LIVE_STEPS } from '../../scenario/usage.ts';
import type { Stack } from '../../stack/stack.ts';
import { CHAOS_USAGE } from './chaos-usage.ts';
import { type Choice, chooseVictim, findFollower, findLeader } from './choose-victim.ts';

export interface ChaosStep {
  /** A restart without names is for the nodes that are dead. */
  step: Extract<Action, { kind: 'fault' | 'lose-reply' | 'restart' | 'resume' | 'heal' }>;
  /** Set if dsc has chosen the node to kill. */
  choice?: Choice;
}

const ROLE = new RegExp(String.raw`(?<![\w/-])(${ROLES.join('|')})(?![\w-])`, 'g');

/**
 * @param name the step's first word
 * @throws UserError if there's no such step, if it needs a scenario, or if no node has the role that it names
 */
export async function readChaosStep(
  stack: Stack,
  lesson: Lesson,
  name: string,
  args: readonly string[],
): Promise<ChaosStep> {
  if (name === 'kill-leader' || (name === 'kill' && args.join() === 'leader')) {
    const { node, ...choice } = await chooseVictim(stack, lesson);
    return { step: { kind: 'fault', fault: { kind: 'kill', node } }, choice };
  }
  const hasRoles = !lesson.withoutLeader && Object.hasOwn(LIVE_STEPS, name);
  const words = hasRoles ? await withNodesForRoles(args, stack, lesson) : args;
  return { step: parseChaosStep(name, words, stack.services) };
}

/**
 * The part of `readChaosStep` that doesn't need running nodes.
 * @param nodes the names that the words can use
 * @throws UserError if the words aren't a step for these nodes
 */
export function parseChaosStep(
  name: string,
  words: readonly string[],
  nodes: readonly string[],
): ChaosStep['step'] {
  if (name === 'timeout' || name === 'power-cut') throw needsScenario(`Only virtual time has "${name}".`);
  if (!Object.hasOwn(LIVE_STEPS, name)) throw unknownFault(name);
  if (name === 'restart' && words.length === 0) return { kind: name, names: [], wipe: false };
  const role = words
    .join(' ')
    .match(ROLE)
    ?.find((word) => !nodes.includes(word));
  if (role) throw noRoles(role, nodes);
  const step = parseWords([name, ...words], { nodes, people: [] }) as ChaosStep['step'];
  if (step.kind === 'lose-reply' && step.to === CLIENT)
    throw needsScenario("Your own requests don't go through the proxy, so it can't lose their replies.");
  return step;
}

/**
 * Resolves `leader` or `follower` to a node with that role. Any other word is returned as it is.
 * @throws UserError if the session has no roles, or no node has this one
 */
export async function nodeFor(word: string, stack: Stack, lesson: Lesson): Promise<string> {
  if (!ROLES.some((role) => role === word) || stack.services.includes(word)) return word;
  if (lesson.withoutLeader) throw noRoles(word, stack.services);
  return word === 'leader' ? (await findLeader(stack, lesson)).node : findFollower(stack);
}

async function withNodesForRoles(args: readonly string[], stack: Stack, lesson: Lesson): Promise<string[]> {
  const nodes = new Map<string, string>();
  for (const role of new Set(args.join(' ').match(ROLE))) nodes.set(role, await nodeFor(role, stack, lesson));
  return args.map((word) => word.replace(ROLE, (role) => nodes.get(role) ?? role));
}

function noRoles(role: string, nodes: readonly string[]): UserError {
  return new UserError(`This session has no ${role}.`, {
    code: 'no-roles',
    why: "Its nodes don't hold elections.",
    fix: `Name a node instead: ${nodes.join(', ')}.`,
    exitCode: ExitCode.usage,
  });
}

function needsScenario(why: string): UserError {
  return new UserError('That step works only in a scenario.', {
    code: 'needs-scenario',
    why,
    fix: 'dsc scenario --help',
    exitCode: ExitCode.usage,
  });
}

function unknownFault(name: string): UserError {
  return new UserError(`There's no fault called ${name}.`, {
    code: 'unknown-fault',
    why: `The faults are ${Object.keys(CHAOS_USAGE).join(', ')}.`,
    fix: 'dsc chaos kill node2',
    exitCode: ExitCode.usage,
  });
}
