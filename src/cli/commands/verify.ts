import type { ExitCode } from '../../machine/user-error.ts';
import { LOCAL } from '../../verify/local/platform.ts';
import { Workers } from '../../verify/pool/workers.ts';
import type { Context } from '../context.ts';
import type { OptionsOf } from '../program/program.ts';

/** Judges a session's code in virtual time and on live nodes, and explains the first broken promise. */
export async function run(options: OptionsOf<'verify'>, context: Context): Promise<ExitCode> {
  // The workers load their modules while this thread loads the rest of its own.
  const workers = options.live ? undefined : new Workers(LOCAL);
  try {
    if (options.watch) return await (await import('../loop/loop.ts')).runLoop(options, context, workers);
    if (options.debug) return await (await import('../verify/debug.ts')).debug(options, context, workers!);
    const { verifyInMode } = await import('../verify/modes.ts');
    return await verifyInMode(options, context, workers);
  } finally {
    await workers?.close();
  }
}
