/** Decides which languages a command uses for a session if there's no `--lang`. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readText } from '../../machine/files/files.ts';
import { UNFINISHED } from '../derive/stand-in.ts';
import { LANGUAGES, type Language } from '../lessons/languages.ts';
import type { Lesson } from '../lessons/lesson.ts';
import { loadLessons } from '../lessons/sessions.ts';
import { type Progress, readLog, readProgress } from './progress.ts';
import { oldestFirst } from './progress-log.ts';
import { sha256 } from './shipped-hash.ts';
import { exercisePaths, trackOf } from './track.ts';

/**
 * The current session stays in the languages that it was started in. Any other is in those of the learner's work, or
 * if there's none, in the current session's.
 * @returns the language of each service, in order
 */
export async function sessionLanguages(
  workspace: string,
  lesson: Lesson,
  progress: Progress,
): Promise<Language[]> {
  if (lesson.number === progress.session) return progress.languages;
  return (await languagesOfWork(workspace, lesson, progress)) ?? progress.languages;
}

/**
 * The languages in which the learner has edited a session's exercises, or else those of another session of its system.
 * If there's work in both languages, the latest start decides.
 * @returns the language of each service, in order; undefined if they haven't worked on the system
 */
export async function languagesOfWork(
  workspace: string,
  lesson: Lesson,
  progress: Progress,
): Promise<Language[] | undefined> {
  if (!trackOf(progress).hasExercises) return undefined;
  const log = oldestFirst(await readLog(workspace));
  const lastStart = ({ number }: Lesson) => log.findLastIndex(({ session }) => session === number);
  const others = (await loadLessons())
    .filter(({ system, number }) => system === lesson.system && number !== lesson.number)
    .sort((one, other) => lastStart(other) - lastStart(one));
  for (const each of [lesson, ...others]) {
    const edited = await editedLanguages(workspace, each, progress);
    if (edited.length === 0) continue;
    const starts = log.filter(({ session }) => session === each.number);
    const start = starts.findLast(({ languages }) =>
      edited.some((language) => languages?.includes(language)),
    );
    const isCurrentEdited = progress.languages.every((language) => edited.includes(language));
    return start?.languages ?? (isCurrentEdited ? progress.languages : edited.slice(0, 1));
  }
  return undefined;
}

/** Whether this is a guided session whose exercises are all as dsc wrote them. */
export async function isUntouched(workspace: string, lesson: Lesson): Promise<boolean> {
  const progress = await readProgress(workspace);
  return trackOf(progress).hasExercises && (await editedLanguages(workspace, lesson, progress)).length === 0;
}

async function editedLanguages(
  workspace: string,
  lesson: Lesson,
  { shipped }: Progress,
): Promise<Language[]> {
  const edited = new Set<Language>();
  for (const language of LANGUAGES) {
    for (const path of exercisePaths(lesson, [language])) {
      const text = await readText(join(workspace, path));
      if (text !== undefined && sha256(text) !== shipped[path]) edited.add(language);
      if (existsSync(join(workspace, path + UNFINISHED))) edited.add(language);
    }
  }
  return [...edited];
}
