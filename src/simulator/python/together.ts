import { EPOCH } from '../world/clock.ts';
import type { Caller, NodeStart, PythonFiles, PythonProgram } from './program.ts';

/** A Python that runs python/simulation/together/driver.py. */
export interface Driver {
  readonly files: PythonFiles;
  /** Sends a request, and waits for the response. @returns undefined if Python has crashed, now or earlier */
  ask(request: unknown[]): unknown;
}

/** Nobody knows whose fault a crash is, so it's never a failure. The last value keeps other jobs from trying again. */
const CRASH = ['an operation that crashes or freezes Python', null, null, { hasBlocked: true }];

let started = 0;

/** A program whose nodes all share one interpreter. */
export class TogetherProgram implements PythonProgram {
  readonly files: PythonFiles;
  readonly #driver: Driver;
  readonly #code: [folder: string, modules: string[]];

  /** @param modules what a node imports first */
  constructor(driver: Driver, folder: string, modules: string[]) {
    this.files = driver.files;
    this.#driver = driver;
    this.#code = [folder, modules];
  }

  start(start: NodeStart): Caller {
    return this.#start(start, [0, null, [['unsimulated', ...CRASH]]]);
  }

  startCaller(): Caller {
    return this.#start({}, { outcomes: [], unsimulated: CRASH });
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
