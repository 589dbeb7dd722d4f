import { readProgress } from '../../course/workspace/progress.ts';
import { findWorkspace } from '../../course/workspace/workspace.ts';
import { ExitCode } from '../../machine/user-error.ts';
import { type Context, hasKeyboard } from '../context.ts';

/**
 * `dsc` without a command: the loop, after choosing a session if none was started. Without a terminal, no one could
 * quit the loop, so this verifies once, or lists the sessions.
 */
export async function run(context: Context): Promise<ExitCode> {
  const isStarted = async () => {
    const workspace = await findWorkspace(context.cwd);
    return workspace !== undefined && (await readProgress(workspace)).session > 0;
  };
  if (!(await isStarted())) {
    if (!context.isTTY) return (await import('./list.ts')).run({}, context);
    context.say('Ten sessions, from single messages to Raft. If in doubt, start with the first.', '');
    await (await import('../loop/choose-session.ts')).chooseSession(context);
    // If the course folder is elsewhere, dsc start has said how to get there.
    if (!(await isStarted())) return ExitCode.ok;
    await (await import('../loop/foreground.ts')).waitForEnter(context);
  }
  return (await import('./verify.ts')).run(
    { check: [], ...(hasKeyboard(context) && { watch: true }) },
    context,
  );
}
