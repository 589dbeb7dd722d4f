import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { packagePath } from '../../machine/package-root.ts';
import { deriveTree } from '../derive/derive-tree.ts';
import type { Language, LiveLanguage } from '../lessons/languages.ts';
import { exerciseFile, splitLanguages } from '../lessons/languages.ts';
import type { Lesson } from '../lessons/lesson.ts';
import { loadLessons } from '../lessons/sessions.ts';
import { backUp, moveToBackup } from './backup.ts';
import {
  composeFile,
  composeFiles,
  hasOwnEnvironment,
  type IgnoredLine,
  writeComposeEnvironment,
} from './compose-folder.ts';
import { rememberInstallation, withDscCommand } from './dsc-command.ts';
import { otherVersion, recordOrigin } from './dsc-origin.ts';
import { debuggerFiles, editorFiles, fillNodeModules } from './editor-files.ts';
import { programLanguage, writeEmptyProgram } from './empty-programs.ts';
import { readProgress, updateProgress } from './progress.ts';
import { stateFolder } from './workspace.ts';
import { type GivenFile, type WrittenFiles, writeFiles } from './write-files.ts';

export interface ScaffoldOptions {
  /** Moves the learner's files for the session's system to a backup first. */
  fresh?: boolean;
  /** From scratch: the language of a new program, if it isn't one of `languages`. */
  liveLanguage?: LiveLanguage | undefined;
  /** The package's root folder. */
  source?: string;
}

export interface Scaffolded extends WrittenFiles {
  /** The backup's folder, if files were moved. */
  backup?: string;
  /** The learner's changes that have no effect. */
  ignored: IgnoredLine[];
}

/**
 * Writes a session's files into a workspace: code in each language, the Compose file, and editor settings. Never
 * overwrites what the learner wrote. After a crash, a second call writes the rest. The caller holds the workspace's lock.
 * @param languages the language of each service, in order
 */
export async function scaffold(
  workspace: string,
  lesson: Lesson,
  languages: readonly Language[],
  options: ScaffoldOptions = {},
): Promise<Scaffolded> {
  const source = options.source ?? packagePath();
  const { fromScratch } = await updateProgress(workspace, (progress) => {
    progress.languages = [...languages];
    progress.session = lesson.number;
  });
  const code = fromScratch ? [] : await codeFiles(source, lesson, languages);
  const course = [...code, ...(await composeFiles(source, lesson))];
  const backup =
    options.fresh &&
    (await (fromScratch ? moveToBackup(workspace, [lesson.system]) : backUp(workspace, lesson, course)));
  const written = await writeAll(
    workspace,
    await withDscCommand([...course, ...(await editorFiles(fromScratch))]),
  );
  if (fromScratch) {
    const language = options.liveLanguage ?? languages[0]!;
    written.created.push(...(await writeEmptyProgram(workspace, lesson.system, language)));
  }
  await recordOrigin(workspace);
  const ignored = await writeComposeEnvironment(workspace, lesson, languages);
  await fillNodeModules(workspace);
  await mkdir(stateFolder(workspace), { recursive: true });
  await rememberInstallation(workspace);
  return { ...written, ignored, ...(backup && { backup }) };
}

/**
 * Restores files that nodes need but a clone of the workspace lacks, because git ignores them. Writes the
 * Compose file and the debugger's settings only if they're missing.
 * In a copy of a workspace, writes `.env` again, because the copied one
 * names the original's Compose project. The caller holds the workspace's lock.
 * @returns the learner's changes that have no effect
 */
export async function completeWorkspace(workspace: string, lesson: Lesson): Promise<IgnoredLine[]> {
  if (!existsSync(composeFile(workspace, lesson))) {
    await writeAll(workspace, await composeFiles(packagePath(), lesson));
  }
  const missing = debuggerFiles().filter(({ path }) => !existsSync(join(workspace, path)));
  if (missing.length > 0 && !(await readProgress(workspace)).fromScratch) await writeAll(workspace, missing);
  await fillNodeModules(workspace);
  await mkdir(stateFolder(workspace), { recursive: true });
  if (!(await otherVersion(workspace))) await rememberInstallation(workspace);
  if (await hasOwnEnvironment(workspace, lesson)) return [];
  return writeComposeEnvironment(workspace, lesson, (await readProgress(workspace)).languages);
}

/**
 * Moves the learner's files for a session's system to a dated backup and writes its starter again. The caller
 * holds the workspace's lock.
 */
export async function reset(
  workspace: string,
  lesson: Lesson,
  options: { source?: string } = {},
): Promise<Scaffolded> {
  const progress = await readProgress(workspace);
  const own = progress.fromScratch && programLanguage(workspace, lesson.system);
  const { languages, liveLanguage } = splitLanguages(own ? [own] : progress.languages);
  return scaffold(workspace, lesson, languages, { ...options, liveLanguage, fresh: true });
}

async function codeFiles(
  source: string,
  lesson: Lesson,
  languages: readonly Language[],
): Promise<GivenFile[]> {
  const lessons = await loadLessons();
  const each = [...new Set(languages)].map((language) => starterFiles(source, lesson, language, lessons));
  return (await Promise.all(each)).flat();
}

async function writeAll(workspace: string, files: readonly GivenFile[]): Promise<WrittenFiles> {
  const { shipped } = await readProgress(workspace);
  const written = await writeFiles(workspace, files, shipped);
  await updateProgress(workspace, (progress) => Object.assign(progress.shipped, shipped));
  return written;
}

/**
 * A session's starter code in one language, as dsc writes it into a workspace.
 * @param source this package's root
 * @param lessons all lessons, because files with an exercise from any session belong to the learner
 */
async function starterFiles(
  source: string,
  lesson: Lesson,
  language: Language,
  lessons: readonly Lesson[],
): Promise<GivenFile[]> {
  const exercises = new Set(
    lessons.flatMap((each) => each.exercises).map((each) => exerciseFile(each.file, language)),
  );
  const tree = await deriveTree(language, { session: lesson.number, kind: 'starter' }, source);
  return [...tree].map(([path, text]) => ({
    path: `${language}/${path}`,
    content: Buffer.from(text),
    exercise: exercises.has(path),
  }));
}
