import type { Lesson } from '../../course/lessons/lesson.ts';
import type { Waiting } from '../../machine/files/lock.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import { interceptorFor } from '../../scenario/runner.ts';
import type { NodeStatus } from '../../stack/bare-stack.ts';
import { definitionOf, type Fault } from '../../stack/faults/fault.ts';
import { NO_PORT, type Report } from '../../stack/runtime.ts';
import type { Stack } from '../../stack/stack.ts';
import { parseSettings } from '../settings.ts';
import { type ChaosStep, readChaosStep } from './chaos-step.ts';
import { type Leader, leaderAmong } from './choose-victim.ts';

export interface Injected {
  /** What it did, in a sentence. */
  did: string;
  /** What to try while the fault lasts, if the command's name doesn't make that clear. */
  tryNow?: string;
  /** How to undo it, in words that end in a command; absent if nothing was broken. */
  undo?: string;
  /** Undoes it; absent if nothing was broken. */
  revert?: () => Promise<void>;
}

interface RestartOptions {
  /** Whether to delete the node's data first. */
  wipe?: boolean | undefined;
  /** Settings as the learner typed them: `LEASE_MS=300`. */
  set?: string[] | undefined;
  /** Hears about the build, if the code has changed. */
  report?: Report;
}

export interface InjectOptions extends RestartOptions, Waiting {
  /** Called right before a fault that takes the leader away from the majority. */
  beforeDeposing?: (leader: Leader, nodes: readonly NodeStatus[]) => void;
}

/**
 * Carries out a `dsc chaos` command, which is one step of a scenario: injects a fault, or undoes some.
 * @param name the step's first word
 * @param args what follows the name
 * @throws UserError if there's no such fault, this stack doesn't support it, or its nodes are being checked
 */
export function injectFault(
  stack: Stack,
  lesson: Lesson,
  name: string,
  args: string[],
  options: InjectOptions = {},
): Promise<Injected> {
  if (options.set && name !== 'restart') {
    throw new UserError('A node gets its settings when it starts, so --set works only with restart.', {
      code: 'chaos-usage',
      fix: `dsc chaos restart <node> --set ${options.set.join(' --set ')}`,
      exitCode: ExitCode.usage,
    });
  }
  const inject = async () => {
    const { step, choice } = await readChaosStep(stack, lesson, name, args);
    return { ...(await perform(stack, step, options)), ...choice };
  };
  return stack.undisturbed(`chaos ${name}`, inject, { onWait: options.onWait, signal: options.signal });
}

/** The current leader, if this fault would stop it, or cut it off from the majority. */
function deposedLeader(nodes: readonly NodeStatus[], fault: Fault): Leader | undefined {
  const leader = leaderAmong(nodes);
  if (!leader || !definitionOf(fault).nodes(fault).includes(leader.node)) return undefined;
  if (fault.kind !== 'partition')
    return ['kill', 'pause', 'isolate'].includes(fault.kind) ? leader : undefined;
  const unreachable = fault.groups.filter((group) => !group.includes(leader.node)).flat();
  return unreachable.length >= nodes.length / 2 ? leader : undefined;
}

async function perform(stack: Stack, step: ChaosStep['step'], options: InjectOptions): Promise<Injected> {
  switch (step.kind) {
    case 'fault': {
      const { fault } = step;
      await expectAlive(stack, fault);
      const nodes = options.beforeDeposing ? await stack.status() : [];
      const leader = deposedLeader(nodes, fault);
      const before = () => leader && options.beforeDeposing?.(leader, nodes);
      const injected = await stack.faults.inject(fault, undefined, before);
      const role = leader ? ` ${leader.node} was the leader of term ${leader.term}.` : '';
      const { did, undone } = definitionOf(fault);
      return { did: did(fault) + role, undo: undone(fault), revert: () => stack.faults.undo(injected) };
    }
    case 'lose-reply': {
      const { id } = await stack.proxy.addInterceptor(interceptorFor(step));
      const request = step.path === '/' ? '' : ` for ${step.path}`;
      const did = `The next reply from ${step.from} to ${step.to}${request} will get lost.`;
      return { did, revert: () => stack.proxy.removeInterceptor(id) };
    }
    case 'restart':
      return { did: await restart(stack, step.names, { ...options, wipe: step.wipe || options.wipe }) };
    case 'resume':
      await stack.faults.resume(step.name);
      return { did: `${step.name} is running again, and doesn't know that it was paused.` };
    case 'heal':
      return { did: await heal(stack) };
  }
}

/** Kills all of these nodes before it starts any. @returns a sentence for each */
async function restart(
  stack: Stack,
  nodes: readonly string[],
  { wipe, set = [], report = () => {} }: RestartOptions,
) {
  if (stack.isByHand && (wipe || set.length > 0)) {
    throw new UserError("These nodes were started by hand, so dsc can't change their data or settings.", {
      code: 'started-by-hand',
      why: 'That takes a new container, and these belong to docker compose.',
      fix: 'docker compose down, then dsc start. (A plain restart works without that.)',
    });
  }
  if (!stack.isByHand) {
    const settings = await parseSettings(set, stack.model.file);
    if (await stack.needsBuild()) await stack.prepare(report);
    for (const node of nodes) await stack.configure(node, settings);
  }
  // Restarting the first one kills it.
  await Promise.all(nodes.slice(1).map((node) => stack.faults.inject({ kind: 'kill', node })));
  const sentences: string[] = [];
  for (const node of nodes) {
    const moves = stack.placement.moved.length;
    await stack.restart(node, { wipe: wipe === true });
    const [moved] = stack.placement.moved.slice(moves);
    const port = moved ? ` Port ${moved.wanted} is taken, so it's now listening on ${moved.got}.` : '';
    const responding = stack.url(node) === NO_PORT ? '' : ' and is responding';
    sentences.push(`${node} was restarted${wipe ? ' with empty data' : ''}${responding}.${port}`);
  }
  return sentences.join('\n');
}

/** @returns what was undone, and which nodes are still dead, in sentences */
async function heal(stack: Stack): Promise<string> {
  const undone = new Set((await stack.faults.heal()).map((fault) => fault.what));
  const dead = (await stack.faults.ledger()).flatMap((fault) => (fault.kind === 'kill' ? [fault.node] : []));
  const did = undone.size > 0 ? `Undone: ${[...undone].join('; ')}.` : 'There was nothing to undo.';
  if (dead.length === 0) return did;
  return `${did} Still dead: ${dead.join(', ')}. To bring a node back: dsc chaos restart ${dead[0]}`;
}

/**
 * A fault that changes nothing mustn't be reported as done.
 * @throws UserError `node-dead` if it would pause or slow down a dead node
 */
export async function expectAlive(stack: Stack, fault: Fault): Promise<void> {
  if (fault.kind !== 'pause' && fault.kind !== 'slow') return;
  const { node } = fault;
  const { status } = await stack.state(node);
  if (status === 'running' || status === 'paused') return;
  throw new UserError(`${node} isn't running.`, {
    code: 'node-dead',
    fix: `dsc chaos restart ${node}`,
    exitCode: ExitCode.usage,
  });
}
