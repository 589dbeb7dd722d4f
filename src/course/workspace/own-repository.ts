/** Keeps a course folder safe from `git clean` in a repository around it. Git leaves a nested repository alone. */
import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { git } from '../../machine/git.ts';
import { loadLessons } from '../lessons/sessions.ts';
import { MANIFEST_FILE, readProgress } from './progress.ts';
import { LOG_FILE } from './progress-log.ts';
import { courseFolderOf } from './workspace.ts';

/** With these, the first commit needs no identity and no key, and runs none of the learner's hooks. They aren't saved. */
const OWN_SETTINGS = [
  'user.name=dsc',
  'user.email=dsc@localhost',
  'commit.gpgsign=false',
  'core.hooksPath=.git/no-hooks',
  'core.safecrlf=false',
].flatMap((setting) => ['-c', setting]);

/** The folders that this process has looked at. The loop gets here after every save. */
const seen = new Set<string>();

/**
 * Makes the course folder a git repository, and commits the workspace's files, if a repository around it would treat
 * it as disposable. Anywhere else, a nested repository would keep learners from committing their work.
 * @returns what to tell the learner; undefined if nothing was done, which includes when git is missing
 */
export async function protectFromGitClean(workspace: string): Promise<string | undefined> {
  const folder = courseFolderOf(workspace);
  if (seen.has(folder)) return undefined;
  seen.add(folder);
  const around = findRepository(folder);
  if (around === undefined || around === folder || !isDisposable(folder, around)) return undefined;
  if (git(folder, 'init') === undefined) return undefined;
  git(workspace, ...OWN_SETTINGS, 'add', '--', ...(await courseEntries(workspace)));
  git(workspace, ...OWN_SETTINGS, 'commit', '--message=Start the course');
  return `${basename(folder)} is now a git repository of its own.`;
}

/** The files and folders that dsc has put at the top of a workspace. Whatever else is there might be private. */
async function courseEntries(workspace: string): Promise<string[]> {
  const { shipped, fromScratch } = await readProgress(workspace);
  const provided = Object.keys(shipped).map((path) => path.replace(/\/.*/, ''));
  const programs = fromScratch ? (await loadLessons()).map(({ system }) => system) : [];
  const names = new Set([MANIFEST_FILE, LOG_FILE, 'AGENTS.md', '.vscode', ...provided, ...programs]);
  return [...names].filter((name) => existsSync(join(workspace, name)));
}

/** The root of the nearest repository that contains this folder. In a worktree or a submodule, `.git` is a file. */
function findRepository(folder: string): string | undefined {
  if (existsSync(join(folder, '.git'))) return folder;
  return folder === dirname(folder) ? undefined : findRepository(dirname(folder));
}

/** Whether a repository tracks nothing in this folder, and never will: it ignores the folder, or is a clone of dsc. */
function isDisposable(folder: string, repository: string): boolean {
  const tracked = git(folder, 'ls-files');
  if (tracked !== '') return false;
  const isCloneOfDsc = existsSync(join(repository, 'bin', 'dsc.js'));
  return isCloneOfDsc || git(folder, 'check-ignore', folder) !== undefined;
}
