/**
 * Lets a learner go on from a session that they haven't finished. Their files get another name, so `scaffold` writes
 * stand-ins, as if they had skipped the session. Those names are the only record, so git carries it to another machine.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { move, readText } from '../../machine/files/files.ts';
import { isStandIn, UNFINISHED } from '../derive/stand-in.ts';
import { type Language, languageOfFile } from '../lessons/languages.ts';
import type { Backup } from './backup.ts';
import { isOnlyReformatted } from './formatting.ts';
import { updateProgress } from './progress.ts';
import { sha256 } from './shipped-hash.ts';
import type { GivenFile } from './write-files.ts';

/**
 * Whether an exercise file holds the learner's work, rather than a starter or our code.
 * @param shipped the hash of what dsc last wrote there, if it's known
 * @param language as for `isOnlyReformatted`
 */
export function isOwnWork(
  text: string,
  starter: string,
  solution: string,
  shipped: string | undefined,
  language: Language | undefined,
): boolean {
  if (isStandIn(text) || sha256(text) === shipped) return false;
  // dsc 1.0.0 wrote our code without a mark.
  const given = shipped === sha256(solution) ? solution : starter;
  return !isOnlyReformatted(text, given, language);
}

/** Renames an exercise file. An older file with the new name goes to the backup. */
export async function setAside(workspace: string, path: string, backup: Backup): Promise<void> {
  const text = await readText(join(workspace, path));
  // Another command might have done this while dsc waited for an answer, or for the lock.
  if (text === undefined || isStandIn(text)) return;
  await backup.move(path + UNFINISHED);
  await updateProgress(workspace, ({ shipped }) => {
    if (shipped[path]) shipped[path + UNFINISHED] = shipped[path];
  });
  await move(join(workspace, path), join(workspace, path + UNFINISHED));
}

/** The files that are set aside next to these. Writing them merges an upgrade into them, as into any exercise file. */
export function setAsideNextTo(workspace: string, files: readonly GivenFile[]): GivenFile[] {
  return files.flatMap(({ path, role, ...rest }) =>
    role.kind === 'exercise' && existsSync(join(workspace, path + UNFINISHED))
      ? { ...rest, path: path + UNFINISHED, role, content: role.starter }
      : [],
  );
}

/**
 * Replaces each starter that has just been written with the file that was set aside. If the learner has newer work
 * there instead, that stays, and the older file goes to the backup.
 * @returns the paths of the files that are back
 */
export async function bringBack(
  workspace: string,
  files: readonly GivenFile[],
  backup: Backup,
): Promise<string[]> {
  const paths: string[] = [];
  for (const { path, content, role } of files) {
    const target = join(workspace, path);
    if (role.kind !== 'exercise' || isStandIn(content) || !existsSync(target + UNFINISHED)) continue;
    if (isOnlyReformatted((await readText(target)) ?? content, content, languageOfFile(path))) {
      await move(target + UNFINISHED, target);
      paths.push(path);
    } else {
      await backup.move(path + UNFINISHED);
    }
  }
  return paths;
}
