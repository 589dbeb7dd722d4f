/**
 * Lets a learner go on from a session that they haven't finished. Their files get another name, so `scaffold` writes
 * stand-ins, as if they had skipped the session. Git carries those names to another machine. This one also keeps a copy,
 * because `git clean`, or an editor that still shows a stand-in, can destroy a file that dsc has moved.
 */
import { existsSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { move, readText } from '../../machine/files/files.ts';
import { isStandIn, UNFINISHED } from '../derive/stand-in.ts';
import { type Language, languageOfFile } from '../lessons/languages.ts';
import type { Backup } from './backup.ts';
import { isOnlyReformatted } from './formatting.ts';
import { readProgress, updateProgress } from './progress.ts';
import { sha256 } from './shipped-hash.ts';
import { stateFolder } from './workspace.ts';
import type { GivenFile } from './write-files.ts';

/** What has become of the work that was set aside, by the paths of the session's files. */
export interface Returned {
  broughtBack: string[];
  /** These have other work of the learner's, so the version that was set aside went to the backup. */
  superseded: string[];
  /** These have a stand-in's mark, but not our functions. They stay as they are, and so does what's set aside. */
  disputed: string[];
  /** The names under which work was set aside that isn't in this folder. */
  missing: string[];
}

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
    shipped[path + UNFINISHED] = shipped[path] ?? sha256('');
  });
  await moveWithCopy(workspace, path, path + UNFINISHED);
}

/** Moves the work that's set aside for a file to the backup, and records that it's no longer expected. */
export async function discardSetAside(workspace: string, path: string, backup: Backup): Promise<void> {
  await backup.move(path + UNFINISHED);
  await updateProgress(workspace, ({ shipped }) => {
    if (shipped[path + UNFINISHED]) shipped[path + UNFINISHED] = '';
  });
}

/** Sets work aside again, from this machine's copy, if neither of its two names has it anymore. */
export async function recoverSetAside(workspace: string, files: readonly GivenFile[]): Promise<void> {
  const { shipped } = await readProgress(workspace);
  for (const { path } of files) {
    const aside = join(workspace, path + UNFINISHED);
    const copy = copyOf(workspace, path);
    if (!shipped[path + UNFINISHED] || existsSync(aside) || !existsSync(copy)) continue;
    const text = await readText(join(workspace, path));
    if (text === undefined || isStandIn(text)) await cp(copy, aside);
  }
}

/** The files that are set aside next to these. Writing them merges an upgrade into them, as into any exercise file. */
export function setAsideNextTo(workspace: string, files: readonly GivenFile[]): GivenFile[] {
  return files.flatMap(({ path, role, ...rest }) =>
    role.kind === 'exercise' && existsSync(join(workspace, path + UNFINISHED))
      ? { ...rest, path: path + UNFINISHED, role, content: role.starter }
      : [],
  );
}

/** Replaces each starter that has just been written with the file that was set aside. */
export async function bringBack(
  workspace: string,
  files: readonly GivenFile[],
  backup: Backup,
): Promise<Returned> {
  const { shipped } = await readProgress(workspace);
  const returned: Returned = { broughtBack: [], superseded: [], disputed: [], missing: [] };
  for (const { path, content, role } of files) {
    if (role.kind !== 'exercise' || isStandIn(content)) continue;
    const aside = path + UNFINISHED;
    const text = (await readText(join(workspace, path))) ?? content;
    const isStarter = () => isOnlyReformatted(text, content, languageOfFile(path));
    if (isStandIn(text)) {
      returned.disputed.push(path);
    } else if (!existsSync(join(workspace, aside))) {
      if (shipped[aside] && !existsSync(copyOf(workspace, path)) && isStarter()) returned.missing.push(aside);
    } else if (isStarter()) {
      await moveWithCopy(workspace, aside, path);
      returned.broughtBack.push(path);
    } else {
      await backup.move(aside);
      returned.superseded.push(path);
    }
  }
  return returned;
}

async function moveWithCopy(workspace: string, from: string, to: string): Promise<void> {
  await cp(join(workspace, from), copyOf(workspace, from.replace(UNFINISHED, '')));
  await move(join(workspace, from), join(workspace, to));
}

/** Where this machine keeps the last version of a file that dsc has moved. */
export function copyOf(workspace: string, path: string): string {
  return stateFolder(workspace, 'set-aside', path);
}
