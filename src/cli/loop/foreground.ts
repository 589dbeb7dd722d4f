import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { packagePath } from '../../machine/package-root.ts';
import { type Context, changed } from '../context.ts';
import { readKeys } from '../top/keys.ts';

/** How long to spend discarding keys that were typed ahead, ms. */
const TYPED_AHEAD_MS = 50;

/**
 * Runs a command in this terminal, as if it had been typed. `DSC_IN_LOOP` tells it that the loop goes on afterward.
 * @param words those after `dsc`
 * @returns its exit code, or null if a signal ended it
 */
export async function runDsc(words: readonly string[], { cwd, env }: Context): Promise<number | null> {
  const child = spawn(process.execPath, [packagePath('bin', 'dsc.js'), ...words], {
    cwd,
    env: { ...env, DSC_IN_LOOP: '1' },
    stdio: 'inherit',
  });
  // Ctrl-C reaches the child anyway, but these signals are only for this process.
  const end = () => child.kill();
  process.on('SIGTERM', end).on('SIGHUP', end);
  try {
    return (await once(child, 'exit'))[0];
  } finally {
    process.off('SIGTERM', end).off('SIGHUP', end);
  }
}

/** Waits for Enter, q, or Escape, so that the learner can read the output before the loop redraws the screen. */
export async function waitForEnter(context: Context): Promise<void> {
  // Keys that were pressed before this don't count.
  await readKeys(changed(context, { signal: AbortSignal.timeout(TYPED_AHEAD_MS) }), () => false);
  context.print('', context.paint.bold('Press Enter to continue.'));
  await readKeys(context, (key) => ['return', 'q', 'escape'].includes(key));
}
