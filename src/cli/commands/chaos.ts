import { randomInt } from 'node:crypto';
import { ExitCode } from '../../machine/user-error.ts';
import { sleep } from '../../machine/wait.ts';
import { injectFault } from '../../session/faults/inject-fault.ts';
import { randomFaults } from '../../session/faults/random-faults.ts';
import { requireStack } from '../../session/session-target.ts';
import { parseDuration } from '../../stack/faults/duration.ts';
import { seededRandom } from '../../stack/proxy/random.ts';
import type { Context } from '../context.ts';
import type { OptionsOf } from '../program/program.ts';

/**
 * Breaks something in the running stack, or heals it. With `--for`, the command undoes what it broke, no
 * matter how it ends.
 */
export async function run(options: OptionsOf<'chaos'>, context: Context): Promise<ExitCode> {
  const lasts = options.for ?? (options.fault === 'random' ? '30s' : undefined);
  const lastsMs = lasts === undefined ? undefined : parseDuration(lasts);
  const { stack, target } = await requireStack(context.cwd);
  if (options.predict) {
    const { askAndMeasure } = await import('../faults/ask-and-measure.ts');
    const { fault, args } = options;
    await askAndMeasure({ stack, lesson: target.lesson, fault, args, lastsMs }, options, context);
    return ExitCode.ok;
  }
  const say = (text: string) => {
    if (options.json) context.print(JSON.stringify({ fault: options.fault, did: text }));
    else context.say(text);
  };
  const inject = () => injectFault(stack, target.lesson, options.fault, options.args, options);
  if (lastsMs === undefined) {
    const { did, tryNow, undo } = await inject();
    say([did, tryNow, undo].filter(Boolean).join(' '));
    return ExitCode.ok;
  }
  const { signal } = context; // Used before the first fault, so that an interrupted command can undo it.
  if (options.fault === 'random') {
    const seed = options.seed ?? randomInt(1_000_000);
    say(`Random faults for ${lasts}, seed ${seed}. Ctrl-C stops them; each one is undone.`);
    const random = () => randomFaults(stack, seededRandom(seed), lastsMs, say, signal);
    await stack.undisturbed('chaos random', random);
    return ExitCode.ok;
  }
  const { did, revert } = await inject();
  say(did);
  if (!revert) return ExitCode.ok;
  await sleep(lastsMs, signal);
  await revert();
  say('Undone.');
  return ExitCode.ok;
}
