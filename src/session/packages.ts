import { lstat, readlink, symlink, unlink } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { installDependencies } from '../course/workspace/node-packages.ts';
import { pythonEnvironment } from '../machine/python.ts';
import type { Report } from '../stack/runtime.ts';
import type { SessionTarget } from './session-target.ts';

/**
 * Installs the packages that the code's manifest lists, which the simulation needs even if live nodes run in Docker.
 * Compilers get their own packages when they build.
 * @throws UserError if Python is missing, or a package can't be installed; the signal's reason
 */
export async function installPackages(
  { workspace, languages, code }: SessionTarget,
  report: Report,
  signal?: AbortSignal,
): Promise<void> {
  if (languages.includes('typescript')) await installDependencies(code.typescript, report, signal);
  if (languages.includes('python'))
    await linkPython(workspace, await pythonEnvironment(report, code.python, signal));
}

/**
 * Creates `.venv` in the workspace, so that editors find the Python packages. If the learner has
 * created one, leaves it alone.
 */
async function linkPython(workspace: string, python: string): Promise<void> {
  const environment = dirname(dirname(python));
  const link = join(workspace, '.venv');
  const present = await lstat(link).catch(() => undefined);
  if (present && !present.isSymbolicLink()) return;
  if (present && resolve(await readlink(link)) === environment) return;
  if (present) await unlink(link);
  // On Windows, only a junction needs no special rights. Some disks have no links at all, and dsc works without this one.
  await symlink(environment, link, 'junction').catch(() => {});
}
