import { isOfExtension } from '../course/derive/extensions.ts';
import type { Language } from '../course/lessons/languages.ts';
import { availableSessions, loadLessons } from '../course/lessons/sessions.ts';
import type { ProgramKind } from '../course/workspace/programs.ts';
import { GUIDED } from '../course/workspace/track.ts';
import { nearest } from '../machine/nearest.ts';
import { ExitCode, UserError } from '../machine/user-error.ts';
import type { CheckInfo } from '../verify/check.ts';
import { loadExtensionStages } from '../verify/load-checks.ts';
import { allChecksOf, findInSuite, loadSuite } from '../verify/suite.ts';

/**
 * The check or function with this name, and its session: the given session if it has such a check, otherwise
 * the first one that does. An extension's id stands for its first stage.
 * @param session 0 for any session
 * @param language how to write names in a function's texts
 * @throws UserError that suggests the check or session that was probably meant
 */
export async function findCheck(
  id: string,
  session: number,
  language: Language = 'typescript',
  track = GUIDED,
  // A project has all stages of a whole program, and a few more.
  kind: ProgramKind = 'project',
): Promise<{ session: number; check: CheckInfo }> {
  const extended = (await loadLessons()).find(({ extension }) => isOfExtension(id, extension));
  if (extended && track.hasExercises) {
    const stages = await loadExtensionStages(extended);
    const check = id === extended.extension?.id ? stages[0] : stages.find((stage) => stage.id === id);
    if (check) return { session: extended.number, check };
  }
  const sessions = await availableSessions();
  for (const number of [session, ...sessions.filter((other) => other !== session)]) {
    if (number === 0) continue;
    const check = findInSuite(await loadSuite(track, number, language, kind), id);
    if (check) return { session: number, check };
  }
  const checks = session === 0 ? [] : allChecksOf(await loadSuite(track, session, language));
  throw unknownCheck(id, session || 1, [
    ...checks.map((check) => check.id),
    ...sessions.map((number) => `session-${number}`),
    ...(track.hasExercises ? await loadLessons() : []).flatMap(({ extension }) => extension?.id ?? []),
  ]);
}

/** @param names what the learner might have meant */
export function unknownCheck(id: string, session: number, names: readonly string[]): UserError {
  const meant = nearest(id, names);
  const list = `dsc list ${session} shows the checks.`;
  return new UserError(`There's no check called ${id}.`, {
    code: 'unknown-check',
    fix: meant ? `Did you mean ${meant}? ${list}` : list,
    exitCode: ExitCode.usage,
  });
}
