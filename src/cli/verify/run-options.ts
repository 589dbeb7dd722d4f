import type { RunOptions } from '../../verify/run.ts';
import type { VerifyJob } from './plan.ts';

/** The options for a run of these checks, on simulated or live nodes. */
export function runOptions(
  { target: { lesson, languages, code }, checks, options, context, seed }: VerifyJob,
  onEvent: RunOptions['onEvent'],
): RunOptions {
  return {
    lesson,
    languages,
    code,
    checks,
    seed,
    all: options.all === true,
    onEvent,
    signal: context.signal,
  };
}
