import { readProgress } from '../../course/workspace/progress.ts';
import { findWorkspace } from '../../course/workspace/workspace.ts';
import { findStack, findTarget, isOfSession } from '../../session/session-target.ts';
import { unlessDockerFails } from '../../stack/docker/errors.ts';
import type { Context } from '../context.ts';
import type { CourseEntry } from './course-entries.ts';

/**
 * Asks before replacing the running nodes with those of another session.
 * @returns whether to go ahead; also true if no nodes are running, or there's no terminal to ask in
 */
export async function mayReplaceNodes(
  { number, title }: Pick<CourseEntry, 'number' | 'title'>,
  { cwd, isTTY }: Context,
): Promise<boolean> {
  const workspace = isTTY ? await findWorkspace(cwd) : undefined;
  if (!workspace || (await readProgress(workspace)).session === 0) return true;
  const target = await findTarget(workspace);
  const stack = await unlessDockerFails(findStack(target));
  if (!stack) return true;
  const running = isOfSession(stack, target) ? target.lesson.number : undefined;
  const nodes = running ? `your session ${running} nodes` : 'your nodes';
  const { default: inquirer } = await import('inquirer');
  const message =
    running === number
      ? `Restart the nodes for session ${number}? They'll lose their data.`
      : `Stop ${nodes}, delete their data, and start session ${number}, ${title}?`;
  const { yes } = await inquirer.prompt<{ yes: boolean }>([{ type: 'confirm', name: 'yes', message }]);
  return yes;
}
