/** Brings the code that a reader wrote in the published book into a course folder. */
import { mkdir, readFile, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { atomicWrite } from '../../machine/files/atomic-write.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import { deriveTree } from '../derive/derive-tree.ts';
import { type PageWork, upToDate } from '../derive/edited-file.ts';
import { exerciseFile, LANGUAGES } from '../lessons/languages.ts';
import { loadLessons } from '../lessons/sessions.ts';
import { moveToBackup } from './backup.ts';
import { readProgress } from './progress.ts';
import { sha256 } from './write-files.ts';

/** Several times the whole course in both languages. */
const MAX_BYTES = 2_000_000;

/** Merging takes quadratic time at worst. */
const MAX_LINES = 5_000;

export interface BroughtWork extends Pick<PageWork, 'session' | 'language'> {
  /** The texts, fitted to this version of the course, by their paths in a course folder. */
  files: Map<string, string>;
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
  const files = new Map<string, string>();
  for (const { number: session, exercises } of await loadLessons()) {
    for (const language of LANGUAGES) {
      for (const path of new Set(exercises.map(({ file }) => exerciseFile(file, language)))) {
        const edited = work.files[`${language}/${path}`];
        if (!edited) continue;
        const starter = await deriveTree(language, { session, kind: 'starter' });
        files.set(`${language}/${path}`, upToDate(edited, starter.get(path)!));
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
 * Writes the files, including those of other sessions, which `scaffold` then keeps. The caller holds the workspace's lock.
 * @returns the backup's path in the workspace, if the learner had written something else in any of them
 */
export async function writePageWork(workspace: string, { files }: BroughtWork): Promise<string | undefined> {
  const { shipped } = await readProgress(workspace);
  const changed: string[] = [];
  for (const [path, text] of files) {
    const present = await readFile(join(workspace, path)).catch(() => undefined);
    const canGo = present && (String(present) === text || sha256(present) === shipped[path]);
    if (!canGo) changed.push(path);
  }
  const backup = await moveToBackup(workspace, changed);
  for (const [path, text] of files) {
    await mkdir(dirname(join(workspace, path)), { recursive: true });
    await atomicWrite(join(workspace, path), text);
  }
  return backup;
}
