import { spawn } from 'node:child_process';
import { closeSync, openSync, realpathSync } from 'node:fs';
import { basename } from 'node:path';
import { createTemporaryFolder } from '../../machine/files/files.ts';
import { packagePath } from '../../machine/package-root.ts';
import { backgroundPython } from '../../machine/python.ts';
import { EPOCH } from '../world/clock.ts';
import { ENVIRONMENT, firstModules, PythonChild } from './interpreter.ts';
import type { Caller, Leaving, NodeStart, PythonFiles, PythonHost, PythonProgram } from './program.ts';
import { leavingCaller, leavingNode, SimulatorDidNotStart } from './program.ts';

/** How often to look for the pipe of a Python that's starting, ms. */
const POLL_EVERY_MS = 20;

/** Windows can't fork, and starting Python takes about a second. So one process runs all of a thread's nodes. */
export class WindowsPython implements PythonHost {
  /** Python removes it after this process exits. */
  readonly #folder = createTemporaryFolder('python');
  readonly files: PythonFiles;
  readonly #python: string;
  #running: { child: PythonChild; pipe: number } | undefined;

  /** @param python path of an interpreter that has the course's packages */
  constructor(python: string) {
    this.#python = python;
    // Python's inodes can have 128 bits, as on a Dev Drive. Node's have only 64.
    const inodeOf = (path: string) => String(this.ask(['inode', path]));
    this.files = { parent: this.#folder, inodeOf };
  }

  /** Also replaces a Python that has crashed. */
  load(code: string, system: string): PythonProgram {
    if (!this.#running) {
      this.#running = this.#start();
      // Nothing is open yet, so this request only waits until Python is ready.
      if (this.ask(['close']) === undefined) throw new SimulatorDidNotStart();
    }
    return new TogetherProgram(this, realpathSync(code), firstModules(code, system));
  }

  /**
   * Sends a request to python/simulation/together/driver.py, and waits for the response.
   * @returns undefined if Python has crashed, now or earlier
   */
  ask(request: unknown[]): unknown {
    if (!this.#running) return undefined;
    try {
      const response = this.#running.child.exchange(request);
      if (response !== undefined) return response;
    } catch {
      // The pipe is broken.
    }
    closeSync(this.#running.pipe);
    this.#running = undefined;
    return undefined;
  }

  /** Node can't block while it reads a child's stdout, but it can with a named pipe. */
  #start() {
    const name = `\\\\.\\pipe\\${basename(this.#folder)}`;
    const python = spawn(backgroundPython(this.#python), ['-m', 'simulation.together', this.#folder, name], {
      cwd: packagePath('python'),
      env: ENVIRONMENT,
      stdio: 'ignore',
      // Otherwise, Windows would end it with dsc, before it has removed its folder.
      detached: true,
    });
    // If Python doesn't start, its pipe never appears, which is reported below.
    python.on('error', () => {}).unref();
    for (;;) {
      try {
        const pipe = openSync(name, 'r+');
        return { child: new PythonChild(python.pid!, pipe, pipe), pipe };
      } catch {
        if (!python.pid || !python.kill(0)) throw new SimulatorDidNotStart();
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, POLL_EVERY_MS);
      }
    }
  }
}

/** Nobody knows whose fault a crash is, so it's never a failure. The last value keeps other jobs from trying again. */
const CRASH: Leaving = ['an operation that crashes or freezes Python', null, null, { hasBlocked: true }];

let started = 0;

/** A program whose nodes all share one interpreter. */
class TogetherProgram implements PythonProgram {
  readonly files: PythonFiles;
  readonly #driver: WindowsPython;
  readonly #code: [folder: string, modules: string[]];

  /** @param modules what a node imports first */
  constructor(driver: WindowsPython, folder: string, modules: string[]) {
    this.files = driver.files;
    this.#driver = driver;
    this.#code = [folder, modules];
  }

  start(start: NodeStart): Caller {
    return this.#start(start, leavingNode(CRASH));
  }

  startCaller(): Caller {
    return this.#start({}, leavingCaller(CRASH));
  }

  inLane<T>(_lane: number, work: () => Promise<T>): Promise<T> {
    return work();
  }

  close(): void {
    this.#driver.ask(['close']);
  }

  #start(start: object, afterCrash: unknown): Caller {
    const number = ++started;
    this.#driver.ask(['start', number, ...this.#code, { ...start, epoch: EPOCH / 1_000 }]);
    return {
      exchange: (message) => {
        const response = this.#driver.ask(['exchange', number, message]);
        return response === undefined ? afterCrash : (response ?? undefined);
      },
      end: () => void this.#driver.ask(['end', number]),
    };
  }
}
