import { spellLanguages } from '../../course/lessons/languages.ts';
import type { Lesson } from '../../course/lessons/lesson.ts';
import { loadLesson } from '../../course/lessons/sessions.ts';
import { readProgress } from '../../course/workspace/progress.ts';
import { findWorkspace } from '../../course/workspace/workspace.ts';
import { UserError } from '../../machine/user-error.ts';
import { loadFunctions } from '../../verify/functions/load-functions.ts';
import { loadChecks } from '../../verify/load-checks.ts';
import type { Standing } from '../../verify/verdict.ts';
import type { Context } from '../context.ts';
import { paragraph } from '../output/paragraph.ts';
import { findObserved } from '../session/session-target.ts';
import { readResults } from '../verify/saved-results.ts';

/** Where a learner is in the course: the session started last, its nodes, and its checks. */
export interface Situation {
  lesson: Lesson;
  languages: string;
  /** Undefined if none are running. */
  nodes: { runtime: string; running: number; all: number } | undefined;
  /** Why dsc can't find the nodes, such as an engine that isn't responding. */
  problem?: string;
  /** How many promises the session has. */
  promises: number;
  /** The results of the last run. */
  verdicts: Standing[];
}

/** @returns undefined if no session has been started yet */
export async function findSituation(cwd: string): Promise<Situation | undefined> {
  const workspace = await findWorkspace(cwd);
  const progress = workspace === undefined ? undefined : await readProgress(workspace);
  if (!workspace || !progress?.session) return undefined;
  const results = await readResults(workspace);
  const verdicts = results?.sessions[progress.session] ?? {};
  const checks = await loadChecks(progress.session);
  const promises = [...(await loadFunctions(progress.session, progress.languages[0]!)), ...checks];
  return {
    lesson: await loadLesson(progress.session),
    languages: spellLanguages(progress.languages),
    ...(await findNodes(workspace)),
    promises: promises.length,
    verdicts: promises.map(({ id }) => verdicts[id]).filter((saved) => typeof saved === 'string'),
  };
}

async function findNodes(workspace: string): Promise<Pick<Situation, 'nodes' | 'problem'>> {
  try {
    const observed = await findObserved(workspace);
    if (!observed) return { nodes: undefined };
    const nodes = await observed.stack.status();
    const running = nodes.filter(({ state }) => state.status === 'running').length;
    return { nodes: { runtime: observed.stack.runtimeName, running, all: nodes.length } };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return { nodes: undefined, problem: error.message };
  }
}

export function describeSituation(situation: Situation, { paint, width }: Context): string[] {
  const { lesson, languages, nodes, problem, promises, verdicts } = situation;
  const kept = verdicts.filter((verdict) => verdict === 'pass').length;
  const about = [
    languages,
    nodes ? describeNodes(nodes) : !problem && 'no nodes running',
    verdicts.length > 0 ? `${kept} of ${promises} promises kept` : 'not verified yet',
  ];
  return [
    paint.bold(paragraph('', `Session ${lesson.number}: ${lesson.title}`, width)),
    paint.dim(paragraph('', about.filter(Boolean).join(' · '), width)),
    ...(problem ? [paint.yellow(paragraph('', problem, width))] : []),
  ];
}

function describeNodes({ runtime, running, all }: NonNullable<Situation['nodes']>): string {
  const where = runtime === 'docker' ? 'in Docker' : 'as local processes';
  return running === all ? `${all} nodes running ${where}` : `${running} of ${all} nodes running ${where}`;
}
