import { existsSync } from 'node:fs';
import { basename, isAbsolute, join } from 'node:path';
import { COMMANDS_FILE, isPython } from '../../course/workspace/program-commands.ts';
import { backgroundPython, environmentOf, inEnvironment, pythonEnvironment } from '../../machine/python.ts';
import { nameAsProgram, withSlashes } from '../../machine/system.ts';
import { UserError } from '../../machine/user-error.ts';
import type { Report } from '../runtime.ts';

const TOOLCHAINS: Record<string, string> = {
  go: 'Go 1.27 or newer (https://go.dev/dl)',
  cargo: 'Rust 1.100 or newer (https://rustup.rs)',
  mvn: 'Maven 3.10 or newer with JDK 25 or newer',
};

/**
 * What to start for the first word of a command. `node` is dsc's own, and Python is the one with the program's packages.
 * @param folders `code` has the program's `requirements.txt`, and the command runs in `cwd`
 * @returns a path or a name, and the Python that it needs, if any
 * @throws what `ownNode` and `pythonEnvironment` throw
 */
export async function findProgram(
  word: string,
  { code, cwd }: { code: string; cwd: string },
  report: Report,
): Promise<{ executable: string; python?: string }> {
  if (word === 'node') return { executable: ownNode() };
  // Packages bring programs of their own, such as tsc or uvicorn.
  const fromNpm = nameAsProgram(`node_modules/.bin/${word}`, code);
  if (existsSync(fromNpm) && basename(word) === word) return { executable: fromNpm };
  const executable = nameAsProgram(withSlashes(word), cwd);
  const mightBeScript = !isAbsolute(executable) && existsSync(join(code, 'requirements.txt'));
  if (!isPython(word) && !mightBeScript) return { executable };
  const python = await pythonEnvironment(report, code);
  if (isPython(word)) return { executable: backgroundPython(python), python };
  const script = inEnvironment(environmentOf(python), word);
  return { executable: existsSync(script) ? script : word, python };
}

/** @throws UserError `node-gone` if it was uninstalled while dsc was running */
function ownNode(): string {
  if (existsSync(process.execPath)) return process.execPath;
  throw new UserError('The Node.js that started dsc is gone.', {
    code: 'node-gone',
    why: `${process.execPath} no longer exists.`,
    fix: 'Quit dsc, and start it again in a new terminal.',
  });
}

/** Whether `spawn` searched the PATH in vain. It reports `EACCES` if the user can't look into one of the folders. */
export function isNotOnPath(executable: string, errorCode: string | undefined): boolean {
  return !isAbsolute(executable) && (errorCode === 'ENOENT' || errorCode === 'EACCES');
}

/** The error for a missing compiler or interpreter. */
export function notInstalled(program: string): UserError {
  return new UserError(`${program} isn't installed, or isn't on the PATH for the user who runs it.`, {
    code: 'program-missing',
    why: `Without Docker, the commands in ${COMMANDS_FILE} run on this machine.`,
    fix: `Install ${TOOLCHAINS[program] ?? 'it'} and open a new terminal, or use --runtime docker.`,
  });
}
