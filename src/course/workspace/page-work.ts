/** Brings the code that a reader wrote in the course's site into a course folder. */

import { existsSync } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { atomicWrite } from '../../machine/files/atomic-write.ts';
import { readText } from '../../machine/files/files.ts';
import { ifMissing } from '../../machine/files/if-missing.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import { deriveTree, solutionOf } from '../derive/derive-tree.ts';
import { MAX_WORK_BYTES, type PageWork, parsePageWork, upToDate } from '../derive/edited-file.ts';
import { withMissingImports } from '../derive/imports.ts';
import { findFunction, placedAt } from '../derive/our-versions.ts';
import { findStub } from '../derive/reference-functions.ts';
import { loadTasks } from '../derive/tasks.ts';
import { exerciseFile, LANGUAGES, type Language } from '../lessons/languages.ts';
import type { Lesson } from '../lessons/lesson.ts';
import { loadLesson, loadLessons } from '../lessons/sessions.ts';
import { Backup } from './backup.ts';
import { readProgress, updateProgress } from './progress.ts';
import { scaffold } from './scaffold.ts';
import { sha256 } from './write-files.ts';

export interface BroughtWork extends Pick<PageWork, 'session' | 'language'> {
  /** By their paths in a course folder, in the sessions' order. The texts fit this version of the course. */
  files: Map<string, { text: string; lesson: Lesson; language: Language }>;
  /** The paths that have no exercise in this version. */
  leftOut: string[];
}

/**
 * Reads the file from "Continue on your computer". Anyone could have made it, so it can only have files with exercises.
 * @throws UserError `work-unreadable`
 */
export async function readPageWork(file: string): Promise<BroughtWork> {
  const refusal = (why: string, fix = 'In the book, download it again under "Continue on your computer".') =>
    new UserError(`dsc can't take your code from ${file}.`, {
      code: 'work-unreadable',
      why,
      fix,
      exitCode: ExitCode.usage,
    });
  const found = await stat(file).catch(ifMissing(undefined));
  if (!found?.isFile())
    throw refusal("There's no such file.", 'Move it here from your downloads, or give its whole path.');
  if (found.size > MAX_WORK_BYTES) throw refusal("It's too large to be from the book.");
  const { value: work, problem } = parsePageWork(await readFile(file, 'utf8'));
  if (!work) throw refusal(`It's damaged, or it isn't from the book. ${problem}`);
  const files: BroughtWork['files'] = new Map();
  for (const lesson of await loadLessons()) {
    for (const language of LANGUAGES) {
      for (const path of new Set(lesson.exercises.map(({ file }) => exerciseFile(file, language)))) {
        const edited = work.files[`${language}/${path}`];
        if (!edited) continue;
        const starter = await deriveTree(language, { session: lesson.number, kind: 'starter' });
        files.set(`${language}/${path}`, { text: upToDate(edited, starter.get(path)!), lesson, language });
      }
    }
  }
  const leftOut = Object.keys(work.files).filter((path) => !files.has(path));
  return { session: work.session, language: work.language, files, leftOut };
}

/**
 * As in the book, our versions stand in for the functions of a system's earlier sessions that the reader hasn't begun.
 * @param session the one that the work is for
 */
export async function fillEarlierSessions({ files }: BroughtWork, session: number): Promise<void> {
  const { system } = await loadLesson(session);
  for (const [path, file] of files) {
    const { lesson, language } = file;
    if (lesson.system !== system || lesson.number >= session) continue;
    const name = posix.relative(language, path);
    const starter = (await deriveTree(language, { session: lesson.number, kind: 'starter' })).get(name) ?? '';
    const solution = await solutionOf(language, lesson.number);
    for (const task of await loadTasks([lesson])) {
      const named = { id: task.name, file: task.file };
      const stub =
        exerciseFile(task.file, language) === name && findStub(file.text, starter, named, language);
      const ours = findFunction(solution, named, language);
      if (!stub || !ours) continue;
      const filled =
        file.text.slice(0, stub.from) + placedAt(file.text, stub.from, ours.text) + file.text.slice(stub.to);
      file.text = withMissingImports(filled, starter, language);
    }
  }
}

/**
 * Writes the files, and sets up their sessions if they're new here. The caller holds the workspace's lock.
 * @returns the backups' paths in the workspace, if that changed anything that the learner had written
 */
export async function writePageWork(workspace: string, work: BroughtWork): Promise<string[]> {
  await fillEarlierSessions(work, work.session);
  const backup = new Backup(workspace);
  const others: (string | undefined)[] = [];
  for (const [path, { text, lesson, language }] of work.files) {
    const file = join(workspace, path);
    if (!existsSync(file)) others.push((await scaffold(workspace, lesson, [language])).backup);
    const { shipped } = await readProgress(workspace);
    const present = (await readText(file)) ?? text;
    if (present !== text && sha256(present) !== shipped[path]) await backup.copy(path);
    await atomicWrite(file, text);
    // The text is based on today's starter, whatever dsc had written there before.
    const starter = await deriveTree(language, { session: lesson.number, kind: 'starter' });
    await updateProgress(workspace, (progress) => {
      progress.shipped[path] = sha256(starter.get(posix.relative(language, path))!);
    });
  }
  return [backup.folder, ...others].filter((folder) => folder !== undefined);
}
