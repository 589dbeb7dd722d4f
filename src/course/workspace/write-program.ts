import { existsSync } from 'node:fs';
import { chmod } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { removeLeftovers, temporaryName } from '../../machine/files/atomic-write.ts';
import { move, writeTree } from '../../machine/files/files.ts';
import { type AnyLanguage, isCourseLanguage } from '../lessons/languages.ts';
import type { Lesson } from '../lessons/lesson.ts';
import { LAUNCHER, withDscCommand } from './dsc-command.ts';
import { emptyProgram } from './program-templates.ts';
import type { ProgramKind } from './programs.ts';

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
