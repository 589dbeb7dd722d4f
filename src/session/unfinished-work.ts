import { join } from 'node:path';
import { deriveTree, solutionOf } from '../course/derive/derive-tree.ts';
import { loadTasks } from '../course/derive/tasks.ts';
import { exerciseFile, type Language, parseLanguages } from '../course/lessons/languages.ts';
import type { Lesson } from '../course/lessons/lesson.ts';
import { loadLessons } from '../course/lessons/sessions.ts';
import { type Progress, readProgress } from '../course/workspace/progress.ts';
import { isOwnWork } from '../course/workspace/set-aside.ts';
import { trackOf } from '../course/workspace/track.ts';
import { codeFolder } from '../course/workspace/workspace.ts';
import { readText } from '../machine/files/files.ts';
import { listWords } from '../systems/display.ts';
import { OwnWork } from '../verify/report/own-work.ts';

export interface UnfinishedFile {
  /** The one in which learners write it. */
  session: number;
  /** Its path in the workspace, with `/`. */
  path: string;
}

/** The learner's files that a session would run, although they're from earlier sessions that aren't finished. */
export async function findUnfinished(
  workspace: string,
  lesson: Lesson,
  languages: readonly Language[],
): Promise<UnfinishedFile[]> {
  const progress = await readProgress(workspace);
  if (!trackOf(progress).hasExercises) return [];
  const found: UnfinishedFile[] = [];
  for (const earlier of await loadLessons()) {
    if (earlier.system !== lesson.system || earlier.number >= lesson.number) continue;
    for (const language of new Set(languages)) {
      if (await isFinished(workspace, earlier, language, progress)) continue;
      const starter = await deriveTree(language, { session: earlier.number, kind: 'starter' });
      for (const [file, solution] of await solutionOf(language, lesson.number)) {
        if (!earlier.exercises.some((exercise) => exerciseFile(exercise.file, language) === file)) continue;
        const path = `${language}/${file}`;
        const text = await readText(join(workspace, path));
        if (text === undefined || text === solution) continue;
        if (isOwnWork(text, starter.get(file)!, solution, progress.shipped[path], language))
          found.push({ session: earlier.number, path });
      }
    }
  }
  return found;
}

/** Says which earlier sessions are in the way. */
export function describeUnfinished({ number }: Lesson, files: readonly UnfinishedFile[]): string {
  const earlier = listWords([...new Set(files.map(({ session }) => `session ${session}`))]);
  return `Session ${number} builds on your code for ${earlier}, which hasn't passed.`;
}

/** That sentence, and the way to catch up. */
export function mentionOurs(lesson: Lesson, files: readonly UnfinishedFile[]): string {
  return `${describeUnfinished(lesson, files)} To use ours for now: dsc start session-${lesson.number}`;
}

/** Whether the learner has passed a session in this language, and none of its functions is a stub again. */
async function isFinished(
  workspace: string,
  lesson: Lesson,
  language: Language,
  { sessions }: Progress,
): Promise<boolean> {
  const { passedAt, passedIn } = sessions[lesson.number] ?? {};
  const hasPassed = passedIn?.flatMap(parseLanguages).includes(language) ?? passedAt !== undefined;
  if (!hasPassed) return false;
  const work = await OwnWork.onStarter(codeFolder(workspace, language), language, lesson.number);
  return (await loadTasks([lesson])).every(({ file, name }) =>
    work.hasBegun(exerciseFile(file, language), name),
  );
}
