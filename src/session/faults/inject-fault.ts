import type { Lesson } from '../../course/lessons/lesson.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import { readCompose } from '../../stack/compose/read-compose.ts';
import { definitionOf, type Fault, isFaultKind, parseFault } from '../../stack/faults/fault.ts';
import { FaultArguments } from '../../stack/faults/fault-arguments.ts';
import type { InjectedFault } from '../../stack/faults/ledger.ts';
import type { Stack } from '../../stack/stack.ts';
import { parseSettings } from '../settings.ts';
import { CHAOS_USAGE, type ChaosAction } from './chaos-usage.ts';
import { chooseVictim } from './choose-victim.ts';

export interface Injected {
  /** What it did, in a sentence. */
  did: string;
  /** What to try while the fault lasts, if the command's name doesn't make that clear. */
  tryNow?: string;
  /** How to undo it, in words that end in a command; absent if nothing was broken. */
  undo?: string;
  /** The fault, for `stack.faults.undo`; absent if nothing was broken. */
  fault?: InjectedFault;
}

interface RestartOptions {
  /** Whether to delete the node's data first. */
  wipe?: boolean | undefined;
  /** Settings as the learner typed them: `LEASE_MS=300`. */
  set?: string[] | undefined;
}

type Inject = (stack: Stack, args: string[], options: RestartOptions) => Promise<Injected>;

const ACTIONS: Record<Exclude<ChaosAction, 'random' | 'kill-leader'>, Inject> = {
  restart: async (stack, args, { wipe, set = [] }) => {
    const typed = argumentsOf(stack, 'restart', args);
    const nodes = [typed.node(), ...args.slice(1).map(() => typed.node())];
    stack.override(await currentEnvironments(stack, await parseSettings(set, stack.model.file)));
    const sentences: string[] = [];
    for (const node of nodes) {
      const moves = stack.placement.moved.length;
      await stack.restart(node, { wipe: wipe === true });
      const [moved] = stack.placement.moved.slice(moves);
      const port = moved ? ` Port ${moved.wanted} is taken, so it's now listening on ${moved.got}.` : '';
      sentences.push(`${node} was restarted${wipe ? ' with empty data' : ''} and is responding.${port}`);
    }
    return { did: sentences.join('\n') };
  },
  resume: async (stack, args) => {
    const typed = argumentsOf(stack, 'resume', args);
    const node = typed.node();
    typed.end();
    await stack.faults.resume(node);
    return { did: `${node} is running again, and doesn't know that it was paused.` };
  },
  heal: async (stack) => {
    const undone = new Set((await stack.faults.heal()).map((fault) => fault.what));
    const dead = (await stack.faults.ledger()).flatMap((fault) =>
      fault.kind === 'kill' ? [fault.node] : [],
    );
    const rest =
      dead.length > 0
        ? ` Still dead: ${dead.join(', ')}. To bring a node back: dsc chaos restart ${dead[0]}`
        : '';
    const did = undone.size > 0 ? `Undone: ${[...undone].join('; ')}.` : 'There was nothing to undo.';
    return { did: `${did}${rest}` };
  },
};

/**
 * Carries out a `dsc chaos` command: injects a fault, or undoes some.
 * @param name a kind of fault, or one of the actions
 * @param args what follows the name
 * @throws UserError if there's no such fault, this stack doesn't support it, or its nodes are being checked
 */
export function injectFault(
  stack: Stack,
  lesson: Lesson,
  name: string,
  args: string[],
  options: RestartOptions = {},
): Promise<Injected> {
  if (options.set && name !== 'restart') {
    throw new UserError('A node gets its settings when it starts, so --set works only with restart.', {
      code: 'chaos-usage',
      fix: `dsc chaos restart <node> --set ${options.set.join(' --set ')}`,
      exitCode: ExitCode.usage,
    });
  }
  return stack.undisturbed(`chaos ${name}`, async () => {
    if (isAction(name)) return ACTIONS[name](stack, args, options);
    const { fault, ...words } = await chooseFault(stack, lesson, name, args);
    return { fault: await stack.faults.inject(fault), ...words, undo: definitionOf(fault).undone(fault) };
  });
}

/**
 * The fault that a `dsc chaos` command describes, and a sentence to show once it has been injected.
 * @throws UserError like `injectFault`
 */
export async function chooseFault(
  stack: Stack,
  lesson: Lesson,
  name: string,
  args: readonly string[],
): Promise<{ fault: Fault } & Pick<Injected, 'did' | 'tryNow'>> {
  if (name === 'kill-leader') {
    const { node, ...words } = await chooseVictim(stack, lesson);
    return { fault: { kind: 'kill', node }, ...words };
  }
  if (isFaultKind(name)) {
    const fault = parseFault(name, args, stack.services);
    if (fault.kind === 'pause' || fault.kind === 'slow') await expectAlive(stack, fault.node);
    return { fault, did: definitionOf(fault).did(fault) };
  }
  throw new UserError(`There's no fault called ${name}.`, {
    code: 'unknown-fault',
    why: `The faults are ${Object.keys(CHAOS_USAGE).join(', ')}.`,
    fix: 'dsc chaos kill node2',
    exitCode: ExitCode.usage,
  });
}

/** @throws UserError `node-dead`, because a fault that changes nothing mustn't be reported as done */
async function expectAlive(stack: Stack, node: string): Promise<void> {
  const { status } = await stack.state(node);
  if (status === 'running' || status === 'paused') return;
  throw new UserError(`${node} isn't running.`, {
    code: 'node-dead',
    fix: `dsc chaos restart ${node}`,
    exitCode: ExitCode.usage,
  });
}

/**
 * Each node's environment, according to the Compose file as it is now. This command's settings come
 * first, then those of `dsc start`, and then the variables of the shell.
 */
async function currentEnvironments(
  stack: Stack,
  settings: Record<string, string>,
): Promise<Record<string, Record<string, string>>> {
  const environment = { ...process.env, ...stack.settings, ...settings, COMPOSE_PROJECT_NAME: stack.project };
  const { services } = await readCompose(stack.model.file, { environment });
  return Object.fromEntries(services.map((service) => [service.name, service.environment]));
}

function argumentsOf(stack: Stack, action: ChaosAction, args: readonly string[]): FaultArguments {
  return new FaultArguments(`${action} ${CHAOS_USAGE[action].args}`, args, stack.services);
}

function isAction(name: string): name is keyof typeof ACTIONS {
  return Object.hasOwn(ACTIONS, name);
}
