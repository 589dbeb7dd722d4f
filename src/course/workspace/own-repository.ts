/** Keeps a course folder safe from `git clean` in a repository around it. Git leaves a nested repository alone. */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';

/** Git sets these for hooks and aliases, and they would make it work on another repository. */
const OTHER_REPOSITORY = { GIT_DIR: undefined, GIT_WORK_TREE: undefined, GIT_INDEX_FILE: undefined };

/** The folders that this process has looked at. The loop gets here after every save. */
const seen = new Set<string>();

/**
 * Makes a folder a git repository, without any commits. Does nothing if git is missing or fails, or if the folder is
 * part of a repository of the learner's, where a nested one would keep them from committing their work.
 * @param age an `existing` folder becomes one only if it's inside another repository, and so in danger
 */
export async function makeOwnRepository(folder: string, age: 'new' | 'existing'): Promise<void> {
  if (age === 'existing' && seen.has(folder)) return;
  seen.add(folder);
  const around = findRepository(folder);
  if (around === folder) return;
  const isNeeded = around === undefined ? age === 'new' : await isDisposable(folder, around);
  if (isNeeded) await git(folder, 'init');
}

/** The root of the nearest repository that contains this folder. In a worktree or a submodule, `.git` is a file. */
function findRepository(folder: string): string | undefined {
  if (existsSync(join(folder, '.git'))) return folder;
  return folder === dirname(folder) ? undefined : findRepository(dirname(folder));
}

/** Whether a repository tracks nothing in this folder, and never will: it ignores the folder, or is a clone of dsc. */
async function isDisposable(folder: string, repository: string): Promise<boolean> {
  const tracked = await git(folder, 'ls-files');
  if (tracked !== '') return false;
  const isCloneOfDsc = existsSync(join(repository, 'bin', 'dsc.js'));
  return isCloneOfDsc || (await git(folder, 'check-ignore', folder)) !== undefined;
}

/** @returns what git printed; undefined if it failed, or isn't installed */
function git(cwd: string, ...words: string[]): Promise<string | undefined> {
  const options = { cwd, env: { ...process.env, ...OTHER_REPOSITORY }, windowsHide: true };
  return promisify(execFile)('git', words, options).then(
    ({ stdout }) => stdout,
    () => undefined,
  );
}
