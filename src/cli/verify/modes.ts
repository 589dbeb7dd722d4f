import { resolve } from 'node:path';
import { withLock } from '../../machine/files/lock.ts';
import { ExitCode } from '../../machine/user-error.ts';
import type { Stack } from '../../stack/stack.ts';
import type { Workers } from '../../verify/pool/workers.ts';
import type { VerifyResult } from '../../verify/verdict.ts';
import { Reference } from '../../verify/virtual/reference.ts';
import type { Context } from '../context.ts';
import { paragraph } from '../output/paragraph.ts';
import { openStack } from '../session/session-target.ts';
import type { CheckedNodes } from './checked-nodes.ts';
import { Edits } from './edits.ts';
import { EXIT_CODES } from './exit-codes.ts';
import { chooseJob, type VerifyJob, type VerifyOptions } from './plan.ts';
import { prepareReport } from './report-file.ts';
import { type RunSettings, verifyJob } from './two-acts.ts';
import type { Threads } from './virtual-act.ts';

/**
 * How long to wait for another command, ms. The first files that `dsc next` writes trigger a run while it's
 * still working.
 */
const WAIT_FOR_OTHERS_MS = 120_000;

/**
 * Verifies once, several times, or after every save.
 * @param workers undefined to use only live nodes
 */
export async function verifyRuns(
  options: VerifyOptions,
  context: Context,
  workers: Workers | undefined,
): Promise<ExitCode> {
  context.signal.throwIfAborted(); // From here on, this command handles Ctrl-C and cleans up.
  if (options.output) await prepareReport(resolve(context.cwd, options.output));
  const job = await chooseJob(options, context);
  const threads = workers && { workers, reference: new Reference() };
  try {
    const exitCode = options.watch ? await watch(job, threads) : await verifyNow(job, threads);
    await context.written(); // A verdict that no one could read isn't a success.
    return exitCode;
  } finally {
    await threads?.reference.close();
  }
}

function verifyNow(job: VerifyJob, threads: Threads | undefined): Promise<ExitCode> {
  const { workspace, lesson } = job.target;
  return withLock(workspace, `verify session-${lesson.number}`, async () => {
    if ((job.options.repeat ?? 1) > 1) return repeat(job, { threads });
    return EXIT_CODES[(await verifyJob(job, { threads })).verdict];
  });
}

/** Verifies several times, each with its own seed, and prints the pass rate. */
async function repeat(job: VerifyJob, settings: RunSettings): Promise<ExitCode> {
  const { options, context } = job;
  const results: VerifyResult[] = [];
  for (let run = 0; run < options.repeat!; run++) {
    results.push(await verifyJob({ ...job, seed: job.seed + run }, settings));
  }
  const others = results.filter((result) => result.verdict !== 'pass');
  context.stderr.write(`${results.length - others.length} of ${results.length} runs passed.\n`);
  for (const { verdict, seed } of others) {
    const again = `dsc verify ${job.target.lesson.number} --seed ${seed}`;
    context.stderr.write(`${paragraph(`  ${verdict}: `, again, context.widthOfErrors)}\n`);
  }
  const worst = others.find((result) => result.verdict === 'fail') ?? others[0];
  return worst ? EXIT_CODES[worst.verdict] : ExitCode.ok;
}

/**
 * Verifies again after every save. Between runs, the nodes are back to normal, and other commands can use the
 * course folder. If one of them starts another session, that session is verified next.
 */
async function watch(
  { options, context, target }: VerifyJob,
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
    const job = await chooseJob(options, context);
    job.functions = edits.latestFirst(job.functions, job.target);
    return EXIT_CODES[(await verifyJob(job, { threads, beforeLive, onNodes })).verdict];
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
