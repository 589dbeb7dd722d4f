import { canFork } from '../../machine/system.ts';
import { PythonInterpreter, type spawnInterpreter } from './interpreter.ts';
import type { PythonHost } from './program.ts';
import { WindowsPython } from './windows.ts';

/**
 * Starts a Python for simulated nodes.
 * @param python path of an interpreter that has the course's packages
 * @param spawn can run in another thread. Windows has no zombies, so it isn't used there.
 */
export async function startPython(python: string, spawn: typeof spawnInterpreter): Promise<PythonHost> {
  return canFork ? PythonInterpreter.start(python, spawn) : new WindowsPython(python);
}
