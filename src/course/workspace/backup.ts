import { existsSync } from 'node:fs';
import { mkdir, readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { dateStamp } from '../../machine/files/date-stamp.ts';
import { move } from '../../machine/files/files.ts';
import type { Lesson } from '../lessons/lesson.ts';
import { loadLessons } from '../lessons/sessions.ts';
import type { GivenFile } from './write-files.ts';

/**
 * Moves a system's code, and other files that the learner changed, into `backups/<date and time>/`, under the
 * same paths. The code of other systems stays where it is.
 * @param files the files that will be written again
 * @returns the backup's path in the workspace, or undefined if there was nothing to move
 */
export async function backUp(
  workspace: string,
  lesson: Lesson,
  files: readonly GivenFile[],
): Promise<string | undefined> {
  const systems = new Set<string>((await loadLessons()).map(({ system }) => system));
  const paths = new Set<string>();
  for (const file of files) {
    const [top = '', system = ''] = file.path.split('/');
    if (system === lesson.system) paths.add(`${top}/${system}`);
    else if (!systems.has(system) && (await differs(workspace, file))) paths.add(file.path);
  }
  return moveToBackup(workspace, [...paths]);
}

/** Like `backUp`, for any paths in the workspace. */
export async function moveToBackup(workspace: string, paths: string[]): Promise<string | undefined> {
  const present = paths.filter((path) => existsSync(join(workspace, path)));
  if (present.length === 0) return undefined;
  const backup = freeName(workspace);
  for (const path of present) {
    const target = join(workspace, backup, path);
    await mkdir(dirname(target), { recursive: true });
    await move(join(workspace, path), target);
  }
  return backup;
}

async function differs(workspace: string, file: GivenFile): Promise<boolean> {
  const present = await readFile(join(workspace, file.path)).catch(() => undefined);
  return present !== undefined && !present.equals(file.content);
}

/** A name that's unique even if two backups are made in the same second. */
function freeName(workspace: string): string {
  const name = `backups/${dateStamp()}`;
  for (let number = 1; ; number++) {
    const candidate = number === 1 ? name : `${name}-${number}`;
    if (!existsSync(join(workspace, candidate))) return candidate;
  }
}
