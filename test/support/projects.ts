import { readFile, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { applyPatch, parsePatch } from 'diff';
import { formatLanguages, LANGUAGES, type Language } from '../../src/course/lessons/languages.ts';
import { loadLesson, loadLessons } from '../../src/course/lessons/sessions.ts';
import { scaffold } from '../../src/course/workspace/scaffold.ts';
import { createWorkspace } from '../../src/course/workspace/workspace.ts';
import { packagePath } from '../../src/machine/package-root.ts';
import { temporaryFolder } from './temporary-folder.ts';

/** Each session that has a project, in each language. */
export const PROJECT_SESSIONS = (await loadLessons()).flatMap(({ number, project }) =>
  project ? LANGUAGES.map((language) => ({ session: number, language, project })) : [],
);

/** A from-scratch folder with a project's skeleton, and without nodes. `program` is the system's folder. */
export async function projectFolder(session: number, language: Language) {
  const lesson = await loadLesson(session);
  const course = await createWorkspace(await temporaryFolder(), [language], { fromScratch: true });
  await scaffold(course, lesson, [language]);
  return { course, program: join(course, lesson.system) };
}

/** Adds the code that reaches the first milestone to a skeleton. */
export async function writeMilestone(program: string, language: Language): Promise<void> {
  const name = `${basename(program)}-${formatLanguages([language])}.patch`;
  for (const change of parsePatch(await readFile(packagePath('accuracy/milestones', name), 'utf8'))) {
    const file = join(program, change.newFileName!.replace('b/', ''));
    const patched = applyPatch(await readFile(file, 'utf8'), change);
    if (patched === false) throw new Error(`${name} doesn't fit the skeleton`);
    await writeFile(file, patched);
  }
}
