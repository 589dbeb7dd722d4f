import { installDependencies } from '../course/workspace/node-packages.ts';
import { provideEditorVenv } from '../machine/editor-venv.ts';
import { pythonEnvironment } from '../machine/python.ts';
import type { Report } from '../stack/runtime.ts';
import type { SessionTarget } from './session-target.ts';

/**
 * Installs the packages that the code's manifest lists, which the simulation needs even if live nodes run in Docker.
 * Go, Java, and Rust need nothing here, because their builds fetch their packages.
 * @throws UserError if Python is missing, or a package can't be installed; the signal's reason
 */
export async function installPackages(
  { workspace, languages, code }: SessionTarget,
  report: Report,
  signal?: AbortSignal,
): Promise<void> {
  // A program that dsc doesn't recognize might still run on Node.
  if (languages.includes('typescript') || languages.includes('other'))
    await installDependencies(code.typescript, report, signal);
  if (languages.includes('python'))
    await provideEditorVenv(workspace, await pythonEnvironment(report, code.python, signal));
}
