/** The programs of a from-scratch folder: one for each system, in a folder with that system's name. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { decodeText } from '../../machine/files/files.ts';
import { type AnyLanguage, exerciseFile, isCourseLanguage } from '../lessons/languages.ts';
import type { Lesson, SystemName } from '../lessons/lesson.ts';
import { LAUNCHER } from './dsc-command.ts';
import { COMMANDS_FILE, languageOfFolder } from './program-commands.ts';
import { emptyProgram, MANIFESTS } from './program-templates.ts';

/** A project begins with our plumbing and a skeleton. */
export type ProgramKind = 'project' | 'empty';

/** Where the learner begins in an empty program. */
export const FIRST_FILES: Readonly<Record<AnyLanguage, string>> = {
  go: 'main.go',
  java: 'src/main/java/Main.java',
  rust: 'src/main.rs',
  python: 'main.py',
  typescript: 'main.ts',
  other: 'README.txt',
};

/** @returns undefined if there's no program for this system yet */
export function programLanguage(workspace: string, system: SystemName): AnyLanguage | undefined {
  const folder = join(workspace, system);
  return existsSync(folder) ? languageOfFolder(folder) : undefined;
}

/** The files that the learner writes in a project, by their paths in the program's folder. None if it isn't a project. */
export function projectFiles(folder: string, { project }: Lesson): string[] {
  const language = languageOfFolder(folder);
  if (!project || !isCourseLanguage(language)) return [];
  const hasPlumbing = existsSync(join(folder, exerciseFile('shared/http-server', language)));
  return hasPlumbing ? project.files.map((file) => exerciseFile(file, language)) : [];
}

/** Whether the course folder's program for this session is a project. One that doesn't exist counts as empty. */
export function programKind(workspace: string, lesson: Lesson): ProgramKind {
  const folder = join(workspace, lesson.system);
  return existsSync(folder) && projectFiles(folder, lesson).length > 0 ? 'project' : 'empty';
}

/** Whether this system's program began empty, and still is. */
export function isEmptyProgram(workspace: string, system: SystemName): boolean {
  const language = programLanguage(workspace, system) ?? 'other';
  const files = Object.entries(emptyProgram(system, language));
  const isOwn = (entry: string) =>
    !entry.startsWith('.') && entry !== LAUNCHER && !files.some(([name]) => name.split('/')[0] === entry);
  const isAsWritten = ([name, text]: [string, string]) => {
    // These might be from another version of dsc, and without code, they make no difference.
    if (
      language !== 'other' &&
      ['Dockerfile', '.dockerignore', COMMANDS_FILE, MANIFESTS[language]].includes(name)
    )
      return true;
    const file = join(workspace, system, name);
    return existsSync(file) && decodeText(readFileSync(file)) === text;
  };
  return files.every(isAsWritten) && !readdirSync(join(workspace, system)).some(isOwn);
}
