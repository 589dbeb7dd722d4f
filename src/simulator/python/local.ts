import { canFork } from '../../machine/system.ts';
import { PythonInterpreter } from './interpreter.ts';
import type { PythonHost } from './program.ts';
import { SpawnedProgram } from './spawned-program.ts';

/**
 * Starts a Python on this machine. It loads its packages in the background.
 * @param python path of an interpreter that has the course's packages
 */
export function localPython(python: string): PythonHost {
  if (canFork) return new PythonInterpreter(python);
  return { load: (folder, system) => new SpawnedProgram(python, folder, system) };
}
