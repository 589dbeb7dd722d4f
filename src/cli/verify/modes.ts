import { resolve } from 'node:path';
import { withLock } from '../../machine/files/lock.ts';
import type { ExitCode } from '../../machine/user-error.ts';
import { LOCAL } from '../../verify/local/platform.ts';
import type { Workers } from '../../verify/pool/workers.ts';
import { trySeeds } from '../../verify/seeds.ts';
import type { VerifyResult } from '../../verify/verdict.ts';
import { Reference } from '../../verify/virtual/reference.ts';
import type { Context } from '../context.ts';
import { paragraph } from '../output/paragraph.ts';
import type { OptionsOf } from '../program/program.ts';
import { type Plan, planVerify } from './plan.ts';
import { EXIT_CODES, prepareReport } from './present.ts';
import { type Threads, verifyOnce } from './two-acts.ts';

/**
 * Verifies once or several times.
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
  const threads = workers && { workers, reference: new Reference(LOCAL) };
  const verifyNow = async () => {
    const result = await (times > 1
      ? repeat(times, plan, context, threads)
      : verifyOnce(plan, context, { threads }));
    return EXIT_CODES[result.verdict];
  };
  try {
    const exitCode = await withLock(workspace, `verify session-${lesson.number}`, verifyNow);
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
