import { lstat, readlink, symlink, unlink } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { pythonEnvironment } from '../machine/python.ts';
import type { Report } from '../stack/runtime.ts';

/**
 * Creates `.venv` in the workspace, so that editors find the course's Python packages. If the learner has
 * created one, leaves it alone.
 */
export async function linkPython(workspace: string, report: Report): Promise<void> {
  const environment = dirname(dirname(await pythonEnvironment(report)));
  const link = join(workspace, '.venv');
  const present = await lstat(link).catch(() => undefined);
  if (present && !present.isSymbolicLink()) return;
  if (present && resolve(await readlink(link)) === environment) return;
  if (present) await unlink(link);
  // On Windows, only a junction needs no special rights. Some disks have no links at all, and dsc works without this one.
  await symlink(environment, link, 'junction').catch(() => {});
}
