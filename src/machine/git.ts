import { spawnSync } from 'node:child_process';
import { debugStep, programName } from './debug.ts';

/** Git sets these for hooks and aliases, and they would make it work on another repository. */
const OTHER_REPOSITORY = { GIT_DIR: undefined, GIT_WORK_TREE: undefined, GIT_INDEX_FILE: undefined };

/**
 * Runs a quick git command in a folder.
 * @returns what git printed, trimmed; undefined if it failed, or isn't installed
 */
export function git(cwd: string, ...words: string[]): string | undefined {
  const env = { ...process.env, ...OTHER_REPOSITORY };
  const end = debugStep('program', programName(['git', ...words]));
  const { status, stdout } = spawnSync('git', words, { cwd, env, encoding: 'utf8', windowsHide: true });
  end(`exit code ${status}`);
  return status === 0 ? stdout.trim() : undefined;
}
