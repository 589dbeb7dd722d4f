/** The programs of a from-scratch folder: one for each system, in a folder with that system's name. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { chmod } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { removeLeftovers, temporaryName } from '../../machine/files/atomic-write.ts';
import { move, writeTree } from '../../machine/files/files.ts';
import { packagePath } from '../../machine/package-root.ts';
import { type AnyLanguage, exerciseFile, isCourseLanguage } from '../lessons/languages.ts';
import type { Lesson, SystemName } from '../lessons/lesson.ts';
import { LAUNCHER, withDscCommand } from './dsc-command.ts';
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

/**
 * The files that a program begins with. It's empty if the session or the language has no project.
 * @returns each file's text, by its path in the program's folder
 */
async function newProgram(
  { system, project }: Lesson,
  language: AnyLanguage,
  kind: ProgramKind,
): Promise<Map<string, string>> {
  const empty = Object.entries(emptyProgram(system, language));
  if (kind === 'empty' || !project || !isCourseLanguage(language)) return new Map(empty);
  const { projectTree } = await import('../derive/derive-tree.ts');
  // The plumbing has its own copy of the chat's page.
  const atTop = empty.filter(([path]) => !path.includes('/'));
  return new Map([...atTop, ...(await projectTree(language, project))]);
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
    return existsSync(file) && readFileSync(file, 'utf8') === text;
  };
  return files.every(isAsWritten) && !readdirSync(join(workspace, system)).some(isOwn);
}

/**
 * Creates the program's folder with all its files at once, unless it exists. From then on, it's the learner's.
 * @returns the new files' paths in the workspace
 */
export async function writeProgram(
  workspace: string,
  lesson: Lesson,
  language: AnyLanguage,
  kind: ProgramKind,
): Promise<string[]> {
  const { system } = lesson;
  const folder = join(workspace, system);
  if (existsSync(folder)) return [];
  await removeLeftovers(folder);
  const aside = join(workspace, temporaryName(system));
  const files = await withDscCommand(
    [...(await newProgram(lesson, language, kind))].map(([name, content]) => ({
      path: `${system}/${name}`,
      content,
      role: { kind: 'optional' },
    })),
  );
  await writeTree(aside, new Map(files.map(({ path, content }) => [posix.relative(system, path), content])));
  if (language === 'typescript') await chmod(join(aside, LAUNCHER), 0o755);
  await move(aside, folder);
  return files.map(({ path }) => path);
}

/**
 * Every version of a file that code begins with, on any track, as `withoutLayout` returns it. If some code begins without
 * that file, one version is empty.
 */
export function providedVersions(name: string): string[] {
  const languages = Object.keys(FIRST_FILES) as AnyLanguage[];
  const fromScratch = languages.map((language) => emptyProgram('messaging', language)[name] ?? '');
  const guidedFiles = [packagePath('solutions', name), packagePath('python/solutions', name)];
  const guided = guidedFiles.map((file) => (existsSync(file) ? readFileSync(file, 'utf8') : ''));
  return [...fromScratch, ...guided].map(withoutLayout);
}

/** Comments, formatters, and line endings don't count as changes. */
export function withoutLayout(text: string): string {
  return text.replace(/^[ \t]*#(?![ \t]*syntax=).*/gm, '').replace(/\s/g, '');
}

/** Whether this text differs from every version of the file that dsc provides. */
export function isChanged(name: string, text: string): boolean {
  return !providedVersions(name).includes(withoutLayout(text));
}
