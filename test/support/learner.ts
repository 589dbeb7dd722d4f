/** What a learner does in a course folder, with the real tools. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { solutionOf } from '../../src/course/derive/derive-tree.ts';
import { findFunction } from '../../src/course/derive/our-versions.ts';
import { loadTasks } from '../../src/course/derive/tasks.ts';
import { exerciseFile, type Language } from '../../src/course/lessons/languages.ts';
import type { Lesson } from '../../src/course/lessons/lesson.ts';

const IDENTITY = ['-c', 'user.name=Anna', '-c', 'user.email=anna@example.com', '-c', 'commit.gpgsign=false'];

/** @returns what git printed. @throws if it fails */
export async function git(cwd: string, ...words: string[]): Promise<string> {
  return (await execa('git', [...IDENTITY, ...words], { cwd })).stdout;
}

/** Commits everything to `main`, in a new repository if there's none. */
export async function commit(folder: string): Promise<void> {
  await git(folder, 'init');
  await git(folder, 'add', '--all');
  await git(folder, 'commit', '--allow-empty', '--message=Work');
  await git(folder, 'branch', '-M', 'main');
}

/**
 * Pastes our version over each function of a session, and leaves the rest of its file alone.
 * @throws Error if a function isn't there
 */
export async function solve(workspace: string, lesson: Lesson, language: Language): Promise<void> {
  const solution = await solutionOf(language, lesson.number);
  for (const { name: id, file } of await loadTasks([lesson])) {
    const path = exerciseFile(file, language);
    const text = await readFile(join(workspace, language, path), 'utf8');
    const theirs = findFunction(new Map([[path, text]]), { id, file }, language);
    if (!theirs) throw new Error(`${language}/${path} has no ${id}`);
    const ours = findFunction(solution, { id, file }, language)!;
    await writeFile(
      join(workspace, language, path),
      text.replace(theirs.text, () => ours.text),
    );
  }
}
