import { resolve } from 'node:path';
import { withLock } from '../../machine/files/lock.ts';
import type { ExitCode } from '../../machine/user-error.ts';
import type { Stack } from '../../stack/stack.ts';
import type { Workers } from '../../verify/pool/workers.ts';
import { trySeeds } from '../../verify/seeds.ts';
import type { VerifyResult } from '../../verify/verdict.ts';
import { Reference } from '../../verify/virtual/reference.ts';
import type { Context } from '../context.ts';
import { paragraph } from '../output/paragraph.ts';
import type { OptionsOf } from '../program/program.ts';
import { openStack, type SessionTarget } from '../session/session-target.ts';
import type { CheckedNodes } from './checked-nodes.ts';
import { Edits } from './edits.ts';
import { type Plan, planVerify } from './plan.ts';
import { EXIT_CODES, prepareReport } from './present.ts';
import { type Threads, verifyOnce } from './two-acts.ts';

/**
 * How long to wait for another command, ms. The first files that `dsc next` writes trigger a run while it's
 * still working.
 */
const WAIT_FOR_OTHERS_MS = 120_000;

/**
 * Verifies once, several times, or after every save.
 * @param workers undefined to use only live nodes
 */
export async function verifyInMode(
  options: OptionsOf<'verify'>,
  context: Context,
  workers: Workers | undefined,
): Promise<ExitCode> {
  context.signal.throwIfAborted(); // From here on, this command handles Ctrl-C and cleans up.
  if (options.output) await prepareReport(resolve(context.cwd, options.output));
  const plan = await planVerify(options, context.cwd);
  const { workspace, lesson } = plan.target;
  const { repeat: times = 1 } = options;
  const threads = workers && { workers, reference: new Reference() };
  const verifyNow = async () => {
    const result = await (times > 1
      ? repeat(times, plan, context, threads)
      : verifyOnce(plan, context, { threads }));
    return EXIT_CODES[result.verdict];
  };
  try {
    const exitCode = options.watch
      ? await watch(plan.target, options, context, threads)
      : await withLock(workspace, `verify session-${lesson.number}`, verifyNow);
    await context.written(); // A verdict that no one could read isn't a success.
    return exitCode;
  } finally {
    await threads?.reference.close();
  }
}

/**
 * Verifies several times, each with its own seed, and prints the pass rate.
 * @returns the worst result
 */
async function repeat(
  times: number,
  plan: Plan,
  context: Context,
  threads: Threads | undefined,
): Promise<VerifyResult> {
  const { runs, notPassed, worst } = await trySeeds({ first: plan.seed, count: times, all: true }, (seed) =>
    verifyOnce({ ...plan, seed }, context, { threads }),
  );
  context.stderr.write(`${runs - notPassed.length} of ${runs} runs passed.\n`);
  const ids = plan.whole ? [] : [...plan.functions, ...plan.checks].map(({ id }) => id);
  for (const { verdict, seed } of notPassed) {
    const again = [plan.again, ...ids, `--seed ${seed}`].join(' ');
    context.stderr.write(`${paragraph(`  ${verdict}: `, again, context.widthOfErrors)}\n`);
  }
  return worst;
}

/**
 * Verifies again after every save. Between runs, the nodes are back to normal, and other commands can use the
 * course folder. If one of them starts another session, that session is verified next.
 */
async function watch(
  target: SessionTarget,
  options: OptionsOf<'verify'>,
  context: Context,
  threads: Threads | undefined,
): Promise<ExitCode> {
  /** Nodes that this command started. They're kept between runs, because starting them takes time. */
  let own: Stack | undefined;
  const onNodes = (nodes: CheckedNodes) => {
    if (nodes.afterward !== 'remove' || nodes.aside) return;
    own = nodes.stack;
    nodes.afterward = 'restart';
  };
  const edits = new Edits();
  const verifyAgain = async (beforeLive: () => Promise<boolean>) => {
    const plan = await planVerify(options, context.cwd);
    plan.functions = edits.latestFirst(plan.functions, plan.target);
    plan.justEdited = plan.functions[0]?.id;
    return EXIT_CODES[(await verifyOnce(plan, context, { threads, beforeLive, onNodes })).verdict];
  };
  const waiting = { waitMs: WAIT_FOR_OTHERS_MS, signal: context.signal };
  const work = {
    folders: Object.values(target.code),
    verify: (typingStopped: () => Promise<boolean>) =>
      withLock(target.workspace, 'verify --watch', () => verifyAgain(typingStopped), waiting),
    hint: async () => (await import('../commands/hint.ts')).run({}, context),
  };
  const { watchMode } = await import('./watch-mode.ts');
  try {
    return await watchMode(work, context);
  } finally {
    if (own) await removeUnlessReplaced(own, target.home);
  }
}

/** Removes the nodes, unless another command has replaced them with its own in the meantime. */
async function removeUnlessReplaced(own: Stack, home: string): Promise<void> {
  const present = await openStack(home);
  if (present?.placement.control?.token === own.placement.control?.token) await present?.remove();
}
