import { UserError } from '../../machine/user-error.ts';

/** A line of equals signs isn't enough, because it can also underline a heading. */
const MARKER = /^(<{7}|>{7})( |$)/m;

/**
 * @param path the file's path in the workspace
 * @param advice which side to keep, as the beginning of a sentence
 * @throws UserError `merge-conflict` if git has left conflict markers in the text
 */
export function refuseConflictMarkers(path: string, text: string, advice: string): void {
  const index = text.search(MARKER);
  if (index < 0) return;
  const line = text.slice(0, index).split('\n').length;
  throw new UserError(`${path}:${line} has a merge conflict.`, {
    code: 'merge-conflict',
    why: "Git couldn't combine two versions of this file, so it kept both.",
    fix: `${advice}, and delete the lines with <<<<<<<, =======, and >>>>>>>.`,
  });
}
