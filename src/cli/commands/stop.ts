import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { findServer, forgetServer } from '../../book/server/served-book.ts';
import { findWorkspace, requireWorkspace, stateFolder } from '../../course/workspace/workspace.ts';
import { removeFolder } from '../../machine/files/files.ts';
import { withLock } from '../../machine/files/lock.ts';
import { ExitCode } from '../../machine/user-error.ts';
import { findDockerProject, findTarget, nodesElsewhere, openStack } from '../../session/session-target.ts';
import { registeredStacks } from '../../stack/registry.ts';
import { removeAllStacks, removeRemains } from '../../stack/remove-stacks.ts';
import { deletionNotice } from '../../stack/unrecognized-data.ts';
import type { Context } from '../context.ts';
import { waiting } from '../output/notices.ts';
import { ProgressLine } from '../output/progress.ts';
import type { OptionsOf } from '../program/program.ts';

/**
 * `dsc stop`: removes the running nodes, or with `--all`, everything that dsc left running on this machine.
 * The nodes' data goes with them.
 */
export async function run(options: OptionsOf<'stop'>, context: Context): Promise<ExitCode> {
  const workspace = await findWorkspace(context.cwd);
  const book = workspace && (await findServer(workspace));
  const deleted = workspace && !options.all ? await deletionNotice(stateFolder(workspace)) : undefined;
  const progress = await ProgressLine.create(context, options.json);
  const stopping = options.all ? stopAll(progress) : stopHere(context, progress);
  const stopped = await stopping.finally(() => progress.stop());
  const elsewhere = workspace && (await nodesElsewhere(workspace));
  const warning = [deleted, elsewhere].filter(Boolean).join(' ') || undefined;
  if (options.json) context.print(JSON.stringify({ stopped, warning }));
  else if (stopped.length === 0 && warning) context.say(`No nodes were running here. ${warning}`);
  else if (stopped.length === 0)
    context.print(book ? 'Stopped the book. No nodes were running.' : 'Nothing was running.');
  else if (options.all) context.say(`Stopped ${stopped.join(', ')}, and deleted the nodes' data.`);
  else context.say('Stopped your nodes, and deleted their data. Your code is still there.');
  if (!options.json && stopped.length > 0 && elsewhere) context.say(elsewhere);
  return ExitCode.ok;
}

async function stopAll(progress: ProgressLine): Promise<string[]> {
  const stacks = await registeredStacks();
  await Promise.all(stacks.map(({ home }) => forgetServer(dirname(home))));
  return removeAllStacks(progress.step);
}

/** Stops the nodes even if their records are damaged. */
async function stopHere(context: Context, progress: ProgressLine): Promise<string[]> {
  const { cwd } = context;
  const workspace = await requireWorkspace(cwd);
  const stopNodes = async () => {
    const home = stateFolder(workspace);
    const stack = await openStack(home);
    if (stack) {
      progress.step(`stopping ${stack.project}`);
      await stack.remove();
      return [stack.project];
    }
    const remains = await removeRemains(home);
    if (remains.length > 0) return remains;
    const target = await findTarget(cwd);
    const byHand = await findDockerProject(target);
    await byHand?.remove();
    return byHand ? [target.project] : [];
  };
  const work = async () => {
    try {
      // Stop the nodes first, because the rest fails on a read-only disk.
      return [...(await stopNodes()), ...(await stopNodesAside(workspace))];
    } finally {
      await forgetServer(workspace);
    }
  };
  return withLock(workspace, 'stop', work, { ...waiting(context), optional: true });
}

/** Removes the temporary nodes that a killed `dsc verify` left behind. */
async function stopNodesAside(workspace: string): Promise<string[]> {
  const stopped: string[] = [];
  for (const home of ['verify', 'verify-solution'].map((name) => stateFolder(workspace, name))) {
    if (!existsSync(home)) continue;
    stopped.push(...(await removeRemains(home)));
    await removeFolder(home);
  }
  return stopped;
}
