import type { Language } from '../course/lessons/languages.ts';
import type { ProgramKind } from '../course/workspace/programs.ts';
import type { Track } from '../course/workspace/track.ts';
import type { Check, CheckInfo } from './check.ts';
import type { FunctionCheck } from './functions/function-check.ts';
import { isCalled, loadFunctions } from './functions/load-functions.ts';
import { loadChecks, loadProjectStages, loadStages } from './load-checks.ts';

/** The checks of a session on one track, in the order in which they're judged. */
export interface Suite {
  functions: readonly FunctionCheck[];
  checks: readonly Check[];
}

/**
 * @param language the language whose naming style the functions' ids and texts use
 * @param kind only matters from scratch
 * @throws UserError if there's no such session
 */
export async function loadSuite(
  track: Track,
  session: number,
  language: Language = 'typescript',
  kind: ProgramKind = 'empty',
): Promise<Suite> {
  const stagesOf = kind === 'project' ? loadProjectStages : loadStages;
  return {
    checks: track.suite === 'stages' ? await stagesOf(session) : await loadChecks(session),
    functions: track.hasExercises ? await loadFunctions(session, language) : [],
  };
}

/** The function checks, and then the cluster checks. */
export function allChecksOf({ functions, checks }: Suite): CheckInfo[] {
  return [...functions, ...checks];
}

/** Finds a check by its id, or a function by its name in either language. */
export function findInSuite({ functions, checks }: Suite, name: string): CheckInfo | undefined {
  return checks.find(({ id }) => id === name) ?? functions.find((each) => isCalled(each, name));
}
