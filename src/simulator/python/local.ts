import { canFork } from '../../machine/system.ts';
import { PythonInterpreter } from './interpreter.ts';
import type { PythonHost } from './program.ts';
import { WindowsPython } from './windows.ts';

/**
 * Starts a Python on this machine.
 * @param python path of an interpreter that has the course's packages
 */
export function localPython(python: string): PythonHost {
  return canFork ? new PythonInterpreter(python) : new WindowsPython(python);
}
