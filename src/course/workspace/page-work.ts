/** Brings the code that a reader wrote in the published book into a course folder. */

import { existsSync } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { atomicWrite } from '../../machine/files/atomic-write.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import { deriveTree } from '../derive/derive-tree.ts';
import { type PageWork, upToDate } from '../derive/edited-file.ts';
import { exerciseFile, LANGUAGES, type Language } from '../lessons/languages.ts';
import type { Lesson } from '../lessons/lesson.ts';
import { loadLessons } from '../lessons/sessions.ts';
import { moveToBackup } from './backup.ts';
import { readProgress } from './progress.ts';
import { scaffold } from './scaffold.ts';
import { sha256 } from './write-files.ts';

/** Several times the whole course in both languages. */
const MAX_BYTES = 2_000_000;

/** Merging takes quadratic time at worst. */
const MAX_LINES = 5_000;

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
  const found = await stat(file).catch(() => undefined);
  if (!found?.isFile())
    throw refusal("There's no such file.", 'Move it here from your downloads, or give its whole path.');
  const work = found.size > MAX_BYTES ? undefined : parse(await readFile(file, 'utf8'));
  if (!work) throw refusal("It's damaged, or it isn't from the book.");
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

function parse(json: string): PageWork | undefined {
  const isCode = (text: unknown) => typeof text === 'string' && text.split('\n').length <= MAX_LINES;
  try {
    const work: PageWork = JSON.parse(json);
    const isKnown =
      work.format === 'dsc-work-1' && Number.isInteger(work.session) && LANGUAGES.includes(work.language);
    return isKnown && Object.values(work.files).every(({ text, starter }) => isCode(text) && isCode(starter))
      ? work
      : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Writes the files, and sets up their sessions if they're new here. The caller holds the workspace's lock.
 * @returns the backup's path in the workspace, if the learner had written something else in any of them
 */
export async function writePageWork(workspace: string, { files }: BroughtWork): Promise<string | undefined> {
  const changed: string[] = [];
  for (const [path, { text, lesson, language }] of files) {
    if (!existsSync(join(workspace, path))) await scaffold(workspace, lesson, [language]);
    const { shipped } = await readProgress(workspace);
    const present = await readFile(join(workspace, path));
    if (String(present) !== text && sha256(present) !== shipped[path]) changed.push(path);
  }
  const backup = await moveToBackup(workspace, changed);
  for (const [path, { text }] of files) await atomicWrite(join(workspace, path), text);
  return backup;
}
