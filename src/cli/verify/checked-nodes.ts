import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { languageOf } from '../../course/lessons/languages.ts';
import type { IgnoredLine } from '../../course/workspace/compose-folder.ts';
import { completeWorkspace } from '../../course/workspace/scaffold.ts';
import { stateFolder } from '../../course/workspace/workspace.ts';
import { removeFolder } from '../../machine/files/files.ts';
import { isCurrent } from '../../stack/compose/read-compose.ts';
import type { Report, RuntimeName } from '../../stack/runtime.ts';
import { createSessionStack } from '../../stack/session-stack.ts';
import type { Stack } from '../../stack/stack.ts';
import { NodeDidNotStart } from '../../stack/startup/node-did-not-start.ts';
import { chosenRuntime } from '../session/chosen-runtime.ts';
import { linkPython } from '../session/link-python.ts';
import { removeEarlier } from '../session/replace-nodes.ts';
import { findStack, type SessionTarget } from '../session/session-target.ts';
import { useCourseSettings } from './learners-compose.ts';

/** The nodes that `dsc verify` checks, and what happens to them afterward. */
export interface CheckedNodes {
  stack: Stack;
  /** `restart` if they belong to the learner or to the loop, `remove` if they were started for this run. */
  afterward: 'restart' | 'remove';
  /** The home folder of nodes that run alongside the learner's. It's removed with them. */
  aside?: string;
}

/**
 * The session's running nodes, with the current code and Compose file. If none are running, starts nodes just
 * for this run. Nodes of another session, in other languages, or on another runtime keep running alongside
 * them. The nodes start with the settings that the checks are written for.
 * @param runtime undefined for the running nodes' runtime, or the last one requested
 * @returns the nodes, and the lines of the learner's Compose file that the checks ignore
 */
export async function prepareNodes(
  target: SessionTarget,
  runtime: RuntimeName | undefined,
  report: Report,
  signal?: AbortSignal,
): Promise<{ nodes: CheckedNodes; ignored: IgnoredLine[] }> {
  const { workspace, lesson, languages } = target;
  const changed = await completeWorkspace(workspace, lesson);
  if (languages.includes('python') && !existsSync(join(workspace, '.venv'))) {
    await linkPython(workspace, report);
  }
  const nodes = await findNodes(target, runtime, report, signal);
  try {
    return { nodes, ignored: [...changed, ...(await useCourseSettings(nodes.stack, workspace, lesson))] };
  } catch (error) {
    await putBack(nodes);
    throw error;
  }
}

/** Nodes for the course's own solution, which run alongside any others. */
export async function solutionNodes(
  target: SessionTarget,
  requested: RuntimeName | undefined,
  report: Report,
): Promise<CheckedNodes> {
  const runtime = requested ?? (await chosenRuntime(target.workspace));
  return {
    stack: await createSessionStack({ ...target, runtime, ownPorts: true, report }),
    afterward: 'remove',
  };
}

async function findNodes(
  target: SessionTarget,
  runtime: RuntimeName | undefined,
  report: Report,
  signal: AbortSignal | undefined,
): Promise<CheckedNodes> {
  const wanted = runtime ?? (await chosenRuntime(target.workspace));
  const running = await findStack(target);
  const alive = running && (running.isByHand || (await running.wireResponds()));
  const fitting = alive && !running.isByHand && fits(running, target, runtime);
  if (fitting && (await isCurrent(running.model))) {
    report('preparing your code');
    await running.prepare(report, signal);
    return { stack: running, afterward: 'restart' };
  }
  if (alive && !fitting) {
    const aside = stateFolder(target.workspace, 'verify');
    const place = { home: aside, project: `${target.project}-verify`, ownPorts: true };
    return {
      stack: await createSessionStack({ ...target, ...place, runtime: wanted, report, signal }),
      afterward: 'remove',
      aside,
    };
  }
  if (running) {
    await removeEarlier(running, target.composeFile, report);
  }
  const same = runtime ?? (fitting ? running.runtimeName : wanted);
  const settings = fitting ? running.settings : {};
  const stack = await createSessionStack({ ...target, runtime: same, settings, report, signal });
  return { stack, afterward: fitting ? 'restart' : 'remove' };
}

/**
 * Leaves the machine as it was: restarts nodes that were running, with their own settings and no data, and
 * removes any others.
 * @param options.wait whether to wait until the nodes respond, rather than only until they've started
 */
export async function putBack(
  { stack, afterward, aside }: CheckedNodes,
  { wait = true }: { wait?: boolean } = {},
): Promise<void> {
  if (afterward === 'remove') {
    await stack.remove();
    if (aside) await removeFolder(aside);
    return;
  }
  stack.override({});
  try {
    await stack.run(stack.services, {}, { fresh: true, wait });
  } catch (error) {
    // If the code doesn't start, a check has already reported it. The nodes are left as they are.
    if (!(error instanceof NodeDidNotStart)) throw error;
  }
}

/** Whether these are the nodes of this session, built from the code in these folders. */
export function fits(stack: Stack, target: SessionTarget, runtime: RuntimeName | undefined): boolean {
  const codeOf = (index: number) => target.code[languageOf(target.languages, index)];
  return (
    stack.name === target.lesson.stack &&
    (runtime ?? stack.runtimeName) === stack.runtimeName &&
    stack.model.services.every(({ build }, index) => build?.context === codeOf(index))
  );
}
