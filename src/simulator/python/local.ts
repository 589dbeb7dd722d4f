import { canFork } from '../../machine/system.ts';
import { PythonInterpreter, spawnInterpreter } from './interpreter.ts';
import type { PythonHost } from './program.ts';
import { WindowsPython } from './windows.ts';

export { spawnInterpreter };
export type SpawnInterpreter = typeof spawnInterpreter;

/**
 * Starts a Python on this machine.
 * @param python path of an interpreter that has the course's packages
 * @param spawn can run in another thread. Windows has no zombies, so it isn't used there.
 */
export async function localPython(python: string, spawn = spawnInterpreter): Promise<PythonHost> {
  return canFork ? PythonInterpreter.start(python, spawn) : new WindowsPython(python);
}
