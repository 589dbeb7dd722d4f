import {
  type CompiledProgram,
  compile,
  drive,
  LeftSimulation,
  NodeProcess,
  type Program,
  World,
} from '../../../simulator/index.ts';
import { seededRandom } from '../../../stack/proxy/random.ts';
import type { Hang } from '../../pool/jobs.ts';
import {
  type CallResults,
  type Ended,
  type Library,
  NotCallable,
  spinOf,
  type TestCase,
} from '../test-case.ts';
import type { Load } from './inputs.ts';
import { FOREVER_MS, TestCaseRun } from './test-case-run.ts';

/** What every node finds in its environment. Code often uses it to label what it prints, or to name a debug file. */
const ENVIRONMENT = { NODE_ID: 'node1', HOST: 'node1', PORT: '8080', DATA_DIR: '/data/node1' };

const SEED = 1;

/** Several test cases share a simulation's limit of events. A call is to blame for reaching it if it has used this many. */
const ENDLESS_EVENTS = 250_000;

/** Test cases that never end, by their number, with where they hung in an earlier try. */
export type Hanging = ReadonlyMap<number, Hang>;

/** For another thread to read: the number of the test case that began last, and how many of its calls have begun. */
type Counter = Int32Array<ArrayBufferLike>;

/** The TypeScript functions in a folder. They run in a simulated world, where waiting takes no time. */
export class TypeScriptLibrary implements Library {
  readonly #program: CompiledProgram;
  readonly #counter: Counter;
  readonly #hanging: Hanging;
  #process: LibraryProcess | undefined;

  constructor(
    program: Program | CompiledProgram,
    counter: Counter = new Int32Array(2),
    hanging: Hanging = new Map(),
  ) {
    this.#program = typeof program === 'function' ? program : compile(program);
    this.#counter = counter;
    this.#hanging = hanging;
  }

  async perform(testCases: readonly TestCase[]): Promise<CallResults[]> {
    const firstNumber = Atomics.load(this.#counter, 0) + 1;
    const hangs = testCases.findIndex((_, index) => this.#hanging.has(firstNumber + index));
    if (hangs < 0) return this.#performAll(testCases);
    const before = await this.#performAll(testCases.slice(0, hangs));
    if (before.some(hasLoop)) return before;
    const { place, callsBegun, printed } = this.#hanging.get(firstNumber + hangs)!;
    const calls: Ended[] = [{ kind: 'running', args: [] }];
    return [...before, { calls, fakes: [], endless: place ?? true, callsBegun, printed }];
  }

  reset(): void {
    this.#process = undefined;
  }

  async #performAll(testCases: readonly TestCase[]): Promise<CallResults[]> {
    const results: CallResults[] = [];
    while (results.length < testCases.length && !results.some(hasLoop)) {
      // An uncaught error ends the process, so the next test case needs a new one.
      if (!this.#process?.isAlive) this.#process = await LibraryProcess.start(this.#program);
      const remaining = testCases.slice(results.length);
      results.push(...(await this.#process.perform(remaining, this.#counter)));
    }
    return results;
  }
}

function hasLoop({ calls }: CallResults): boolean {
  return calls.some(spinOf);
}

/** A simulated process that has loaded the functions, with its own virtual clock and scheduler. */
class LibraryProcess {
  readonly #world = new World(SEED);
  readonly #process: NodeProcess;
  #require: Load = () => ({});
  /** The modules used so far. Requiring one again would copy all its exports. */
  readonly #modules = new Map<string, ReturnType<Load>>();
  #random: () => number = Math.random;
  #latest: TestCaseRun | undefined;

  private constructor(program: CompiledProgram) {
    this.#world.randomFor = () => () => this.#random();
    this.#process = new NodeProcess(this.#world, 'node1', program, []);
  }

  /** @throws NotCallable if loading never ends */
  static async start(program: CompiledProgram): Promise<LibraryProcess> {
    const started = new LibraryProcess(program);
    const loading = started.#runWithin(FOREVER_MS, () => started.#process.load([], ENVIRONMENT));
    const require = await drive(started.#world, loading);
    if (!require) throw new NotCallable('a top-level await never ends');
    started.#require = require as Load;
    return started;
  }

  get isAlive(): boolean {
    return this.#process.isAlive;
  }

  /** Carries out test cases until the process ends, or a call is in a loop. */
  async perform(testCases: readonly TestCase[], counter: Counter): Promise<CallResults[]> {
    const results: CallResults[] = [];
    const performEach = async () => {
      for (const testCase of testCases) {
        Atomics.add(counter, 0, 1);
        Atomics.store(counter, 1, 0);
        results.push(await this.#performOne(testCase, () => Atomics.add(counter, 1, 1)));
        if (!this.isAlive || hasLoop(results.at(-1)!)) return;
      }
    };
    await drive(this.#world, performEach()).catch((error) => results.push(this.#asEndless(error)));
    return results;
  }

  /** The latest test case's results, if its call has exceeded the limit of events. @throws the error otherwise */
  #asEndless(error: unknown): CallResults {
    const isOverLimit = error instanceof LeftSimulation && error.by.isLoop;
    if (!isOverLimit || !this.#latest || this.#latest.eventsInLatestCall < ENDLESS_EVENTS) throw error;
    const results = this.#latest.finish();
    const endless = results.calls.map(spinOf).find(Boolean);
    if (!endless) throw error;
    return { ...results, endless };
  }

  async #performOne(testCase: TestCase, onCall: () => void): Promise<CallResults> {
    this.#startOver(testCase);
    const run = new TestCaseRun(testCase, (file) => this.#load(file), this.#process);
    this.#latest = run;
    const lastBeginsAt = testCase.calls.findLast(({ at }) => at !== undefined)?.at ?? 0;
    await this.#runWithin(lastBeginsAt + FOREVER_MS, () => run.makeCalls(onCall));
    return run.finish();
  }

  /** Each test case begins at the same virtual time, and gets the same random numbers. */
  #startOver({ chance }: TestCase): void {
    const { scheduler } = this.#world;
    // Drop the events that earlier test cases left behind.
    while (scheduler.next());
    scheduler.running = undefined;
    scheduler.now = 0;
    this.#process.busyUntil = 0;
    this.#process.output.length = 0;
    this.#process.printedAt.length = 0;
    const seeded = seededRandom(SEED);
    this.#random = () => chance ?? seeded();
  }

  /** Starts some work in the process. @returns undefined if it isn't done after this many ms of virtual time */
  #runWithin<T>(ms: number, work: () => Promise<T>): Promise<T | undefined> {
    return new Promise((resolve, reject) => {
      this.#process.after(0, () => work().then(resolve, reject));
      this.#world.scheduler.after(ms, undefined, () => resolve(undefined));
    });
  }

  /** @throws NotCallable */
  #load(file: string): ReturnType<Load> {
    try {
      const module = this.#modules.get(file) ?? this.#require(file);
      this.#modules.set(file, module);
      return module;
    } catch (error) {
      throw new NotCallable(`${file} can't be loaded (${(error as Error).message})`);
    }
  }
}
