/** The programs in `projects/`: what learners might write in place of a skeleton, and patches that change it. */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { applyPatch, parsePatch } from 'diff';
import { projectTree } from '../src/course/derive/derive-tree.ts';
import {
  exerciseFile,
  formatLanguages,
  type Language,
  parseLanguages,
} from '../src/course/lessons/languages.ts';
import type { Lesson, Project } from '../src/course/lessons/lesson.ts';
import { loadLessons } from '../src/course/lessons/sessions.ts';
import { installNodePackages } from '../src/course/workspace/node-packages.ts';
import { writeProgram } from '../src/course/workspace/write-program.ts';
import { writeTree } from '../src/machine/files/files.ts';
import { packagePath } from '../src/machine/package-root.ts';

const PROJECTS = packagePath('accuracy', 'projects');

/** A finished project, as it is or with one patch. */
export interface FinishedProject {
  /** Its folder, and its patch: `store-ts-2/wrong-09-indexes-sorted-as-text`. */
  name: string;
  /** Whether the stages have to pass it or fail it. */
  kind: 'correct' | 'wrong';
  language: Language;
  /** The project's last session. */
  lesson: Lesson;
}

/** Every program, each followed by its patches. */
export async function finishedProjects(): Promise<FinishedProject[]> {
  const lessons = await loadLessons();
  const all: FinishedProject[] = [];
  for (const folder of await readdir(PROJECTS)) {
    const [system, written] = folder.split('-');
    const [language] = parseLanguages(written!) as [Language];
    const lesson = lessons.findLast((each) => each.system === system)!;
    all.push({ name: folder, kind: 'correct', language, lesson });
    for (const file of await readdir(join(PROJECTS, folder))) {
      if (!file.endsWith('.patch')) continue;
      const kind = file.startsWith('wrong-') ? 'wrong' : 'correct';
      all.push({ name: `${folder}/${file.replace('.patch', '')}`, kind, language, lesson });
    }
  }
  return all;
}

/**
 * A program's own files, by their paths in its folder.
 * @param folder in `projects/`; by default, the first program for this project and language
 */
export async function finishedFiles(
  language: Language,
  { files }: Project,
  folder = `${files[0].split('/')[0]}-${formatLanguages([language])}`,
): Promise<Map<string, string>> {
  const finished = new Map<string, string>();
  for (const file of files) {
    const path = exerciseFile(file, language);
    finished.set(path, await readFile(join(PROJECTS, folder, path), 'utf8'));
  }
  return finished;
}

/** Like `finishedFiles`, but with the patch, which can change the plumbing, too. @throws Error if it doesn't fit */
export async function patchedFiles({
  name,
  language,
  lesson,
}: FinishedProject): Promise<Map<string, string>> {
  const [folder, patch] = name.split('/');
  const files = await finishedFiles(language, lesson.project!, folder);
  if (!patch) return files;
  const plumbing = await projectTree(language, lesson.project!);
  for (const change of parsePatch(await readFile(join(PROJECTS, `${name}.patch`), 'utf8'))) {
    const path = change.newFileName!.replace('b/', '');
    const patched = applyPatch(files.get(path) ?? plumbing.get(path) ?? '', change);
    if (patched === false) throw new Error(`${name} doesn't fit ${path}`);
    files.set(path, patched);
  }
  return files;
}

/** Writes the whole program, on the current plumbing, below `home`. @returns its folder */
export async function writeProject(project: FinishedProject, home: string): Promise<string> {
  const folder = join(home, project.lesson.system);
  await writeProgram(home, project.lesson, project.language, 'project');
  await writeTree(folder, await patchedFiles(project));
  await installNodePackages(home);
  return folder;
}
