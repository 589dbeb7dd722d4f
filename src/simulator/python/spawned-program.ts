import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { packagePath } from '../../machine/package-root.ts';
import { EPOCH } from '../world/clock.ts';
import { ENVIRONMENT, firstModules } from './interpreter.ts';
import type { Caller, PythonProgram } from './program.ts';

/**
 * A learner's functions on a system that can't fork. Starting Python takes about a second there, so callers
 * share one process, which loads the learner's modules again for each of them.
 */
export class SpawnedProgram implements PythonProgram {
  /** It can't run nodes. */
  declare readonly files: never;
  declare readonly start: never;
  readonly #command: [python: string, args: string[]];
  #running:
    | { child: ChildProcessByStdio<Writable, Readable, null>; lines: AsyncIterator<string> }
    | undefined;

  /**
   * @param python path of an interpreter that has the course's packages
   * @param code absolute path of the learner's folder
   * @param system the system that runs: `store`
   */
  constructor(python: string, code: string, system: string) {
    const args = [realpathSync(code), String(EPOCH / 1_000), ...firstModules(code, system)];
    this.#command = [python, ['-m', 'simulation.calling', ...args]];
  }

  startCaller(): Caller {
    return {
      exchange: (message) => this.#exchange(message),
      end: () => this.#running?.child.stdin.write('null\n'),
    };
  }

  inLane<T>(_lane: number, work: () => Promise<T>): Promise<T> {
    return work();
  }

  close(): void {
    this.#running?.child.stdin.end();
    this.#running = undefined;
  }

  async #exchange(message: unknown): Promise<unknown> {
    this.#running ??= this.#start();
    const { child, lines } = this.#running;
    child.stdin.write(`${JSON.stringify(message)}\n`);
    const { value, done } = await lines.next();
    const response = done ? undefined : JSON.parse(value);
    if (done || ['endless', 'unsimulated', 'notCallable'].some((why) => why in response)) this.close();
    return response;
  }

  #start() {
    const child = spawn(...this.#command, {
      cwd: packagePath('python'),
      env: ENVIRONMENT,
      stdio: ['pipe', 'pipe', 'ignore'],
      windowsHide: true,
    });
    // If it has exited, its output ends, too.
    for (const each of [child, child.stdin]) each.on('error', () => {});
    return { child, lines: createInterface(child.stdout)[Symbol.asyncIterator]() };
  }
}
