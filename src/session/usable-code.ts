/** Finds what's wrong with a course folder before it can look like a mistake in the learner's code. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { isStandIn, UNFINISHED } from '../course/derive/stand-in.ts';
import {
  courseLanguages,
  foldersOfNodes,
  formatLanguages,
  isCourseLanguage,
} from '../course/lessons/languages.ts';
import { loadLessons } from '../course/lessons/sessions.ts';
import { refuseConflictMarkers } from '../course/workspace/conflict-markers.ts';
import { readProgress } from '../course/workspace/progress.ts';
import { exercisePaths } from '../course/workspace/track.ts';
import { readText } from '../machine/files/files.ts';
import { orUndefined } from '../machine/or-undefined.ts';
import { ExitCode, UserError } from '../machine/user-error.ts';
import { isSource } from '../stack/code-version.ts';
import type { SessionTarget } from './session-target.ts';

/** @throws UserError `merge-conflict`, or `other-session` if the code that's in place isn't the learner's for this session */
export async function requireUsableCode(target: SessionTarget): Promise<void> {
  await requireNoConflicts(target);
  const { workspace, lesson, languages, track } = target;
  const { setUpFor } = await readProgress(workspace);
  for (const language of languages.filter(isCourseLanguage)) {
    const session = setUpFor[`${language}/${lesson.system}`];
    if (session === undefined || session === lesson.number) continue;
    throw otherSession(`${join(language, lesson.system)} is set up for session ${session}.`, target);
  }
  for (const path of track.hasExercises ? exercisePaths(lesson, courseLanguages(languages)) : []) {
    const text = (await readText(join(workspace, path))) ?? '';
    if (isStandIn(text)) throw otherSession(`${path} has our code, not yours.`, target);
  }
}

function otherSession(message: string, { lesson: { number }, languages }: SessionTarget): UserError {
  return new UserError(message, {
    code: 'other-session',
    why: `To judge session ${number}, dsc needs that session's provided code, and your own functions. Switching sessions keeps all that you've written.`,
    fix: `dsc start session-${number} --lang ${formatLanguages(languages)}`,
    exitCode: ExitCode.usage,
  });
}

/** @throws UserError `merge-conflict` if git has left conflict markers in the session's code or its Compose file */
export async function requireNoConflicts(target: SessionTarget): Promise<void> {
  const { workspace, lesson, languages, composeFile, track } = target;
  const lessons = await loadLessons();
  const { shipped } = await readProgress(workspace);
  const exercises = lessons.flatMap((each) => exercisePaths(each, courseLanguages(languages)));
  const systems = track.hasProvidedCode ? lessons.map(({ system }) => system) : [];
  const others = systems.filter((system) => system !== lesson.system);
  const files = foldersOfNodes(target).flatMap((folder) => sourceFiles(folder, others));
  for (const file of [...files, composeFile]) {
    // If an unreadable file is needed, the code that needs it says that it's missing.
    const text = orUndefined(() => readFileSync(file, 'latin1')) ?? '';
    const path = relative(workspace, file).replaceAll(sep, '/');
    // Resolving a provided file by hand can mix the code of two sessions.
    const isProvided = path in shipped && !exercises.includes(path.replace(UNFINISHED, ''));
    const advice = isProvided
      ? "It's a provided file, so delete it, and run dsc start. Or keep the code that you want"
      : 'Keep the code that you want';
    refuseConflictMarkers(path, text, advice);
  }
}

/** Synchronous, which is several times faster for small files. Every save waits for this. */
function sourceFiles(root: string, skipped: readonly string[], folder = ''): string[] {
  const entries = orUndefined(() => readdirSync(join(root, folder), { withFileTypes: true })) ?? [];
  return entries.flatMap((entry) => {
    const path = join(folder, entry.name);
    // Git's merge tools leave the conflicted version behind, as `.orig`.
    if (skipped.includes(path) || !isSource(path) || path.endsWith('.orig')) return [];
    if (entry.isDirectory()) return sourceFiles(root, skipped, path);
    return entry.isFile() ? [join(root, path)] : [];
  });
}
