import type { CompiledProgram, Program } from '../../simulator/index.ts';
import {
  compile,
  currentPlaces,
  drive,
  NodeProcess,
  type Place,
  placesOfError,
  World,
} from '../../simulator/index.ts';
import { seededRandom } from '../../stack/proxy/random.ts';
import {
  type Answer,
  type Call,
  type CallResults,
  type Ended,
  type FakeCall,
  isSpecial,
  type Library,
  mapFields,
  NotCallable,
  type Recipe,
  type Special,
  type Step,
  type TestCase,
} from './test-case.ts';

/** A call that hasn't ended after this much virtual time never will, ms. */
const FOREVER_MS = 30_000;

/**
 * In a pause between calls that's longer than this, in ms, the clock jumps ahead in `LEAPS` steps. Otherwise, a
 * periodic timer would fire millions of times.
 */
const LONG_PAUSE_MS = 3_600_000;
const LEAPS = 10;

/** How long a test case keeps running after its last call, ms, so that work that the code deferred can finish. */
const AFTERWARD_MS = 1;

/** When the wall clock is set back by `TestCase.setBackMs`, ms. By then, the first calls have begun. */
const SET_BACK_AT_MS = 1;

/** What every node finds in its environment. Code often uses it to label what it prints, or to name a debug file. */
const ENVIRONMENT = { NODE_ID: 'node1', HOST: 'node1', PORT: '8080', DATA_DIR: '/data/node1' };

const SEED = 1;

/** Returns a module of the program: `messaging/retry`. */
type Load = (file: string) => Record<string, any>;

/** Test cases that never end, by their number, with the place where they hung in an earlier try. */
export type Hanging = ReadonlyMap<number, Place | undefined>;

/** The TypeScript functions in a folder. They run in a simulated world, where waiting takes no time. */
export class TypeScriptLibrary implements Library {
  readonly #program: CompiledProgram;
  readonly #counter: Int32Array<ArrayBufferLike>;
  readonly #hanging: Hanging;
  #sandbox: Sandbox | undefined;

  /**
   * @param counter its first element is set to the current test case's number, so that another thread can see
   * it
   */
  constructor(
    program: Program | CompiledProgram,
    counter: Int32Array<ArrayBufferLike> = new Int32Array(1),
    hanging: Hanging = new Map(),
  ) {
    this.#program = typeof program === 'function' ? program : compile(program);
    this.#counter = counter;
    this.#hanging = hanging;
  }

  async perform(testCases: readonly TestCase[]): Promise<CallResults[]> {
    const first = Atomics.load(this.#counter, 0) + 1;
    const hangs = testCases.findIndex((_, index) => this.#hanging.has(first + index));
    const ending = hangs < 0 ? testCases : testCases.slice(0, hangs);
    const outcomes: CallResults[] = [];
    while (outcomes.length < ending.length) {
      // An uncaught error ends the process, so the next test case needs a new one.
      if (!this.#sandbox?.isAlive) this.#sandbox = await Sandbox.open(this.#program);
      outcomes.push(...(await this.#sandbox.perform(ending.slice(outcomes.length), this.#counter)));
    }
    if (hangs >= 0) {
      const endless = this.#hanging.get(first + hangs) ?? true;
      outcomes.push({ calls: [{ endless, args: [] }], fakes: [] });
    }
    return outcomes;
  }

  reset(): void {
    this.#sandbox = undefined;
  }
}

/** A simulated process that runs test cases, with its own virtual clock and scheduler. */
class Sandbox {
  readonly #world = new World(SEED);
  readonly #process: NodeProcess;
  #require: Load = () => ({});
  /** The modules used so far. Requiring one again would copy all its exports. */
  readonly #modules = new Map<string, ReturnType<Load>>();
  #random: () => number = Math.random;

  private constructor(program: CompiledProgram) {
    this.#world.randomFor = () => () => this.#random();
    this.#process = new NodeProcess(this.#world, 'node1', program, []);
  }

  static async open(program: CompiledProgram): Promise<Sandbox> {
    const sandbox = new Sandbox(program);
    const loaded = new Promise((resolve, reject) => {
      sandbox.#process.after(0, () => sandbox.#process.load([], ENVIRONMENT).then(resolve, reject));
      sandbox.#world.scheduler.after(FOREVER_MS, undefined, () => resolve(undefined));
    });
    sandbox.#require = (await drive(sandbox.#world, loaded)) as Load;
    if (!sandbox.#require) throw new NotCallable('a top-level await never ends');
    return sandbox;
  }

  get isAlive(): boolean {
    return this.#process.isAlive;
  }

  #load(file: string): ReturnType<Load> {
    const known = this.#modules.get(file) ?? this.#require(file);
    this.#modules.set(file, known);
    return known;
  }

  /** Carries out test cases until the process ends. */
  async perform(
    testCases: readonly TestCase[],
    counter: Int32Array<ArrayBufferLike>,
  ): Promise<CallResults[]> {
    const outcomes: CallResults[] = [];
    const all = async () => {
      for (const testCase of testCases) {
        Atomics.add(counter, 0, 1);
        outcomes.push(await this.#performNext(testCase));
        if (!this.isAlive) return;
      }
    };
    await drive(this.#world, all());
    return outcomes;
  }

  /** Each test case begins at the same virtual time, and gets the same random numbers. */
  async #performNext(testCase: TestCase): Promise<CallResults> {
    const { scheduler } = this.#world;
    // Drop the events that earlier test cases left behind.
    while (scheduler.next());
    scheduler.running = undefined;
    scheduler.now = 0;
    this.#process.busyUntil = 0;
    const seeded = seededRandom(SEED);
    this.#random = () => testCase.chance ?? seeded();
    const current = new TestCaseRun(testCase, (file) => this.#load(file), this.#process);
    const last = testCase.calls.findLast(({ at }) => at !== undefined)?.at ?? 0;
    const { output, printedAt } = this.#process;
    output.length = 0;
    printedAt.length = 0;
    await new Promise<void>((resolve, reject) => {
      this.#process.after(0, () => current.run().then(resolve, reject));
      scheduler.after(last + FOREVER_MS, undefined, resolve);
    });
    current.notePrints();
    if (!this.isAlive) current.noteCrash();
    return current.outcome;
  }
}

/** A test case in progress. */
class TestCaseRun {
  readonly outcome: CallResults & { steps: Step[]; read: string[] } = {
    calls: [],
    fakes: [],
    steps: [],
    read: [],
  };
  readonly #testCase: TestCase;
  readonly #load: Load;
  readonly #process: NodeProcess;
  readonly #given = new Map<string, unknown>();
  readonly #names = new Map<unknown, string>();
  readonly #thrownByFakes = new Set<unknown>();
  #begun = 0;
  #linesNoted = 0;

  constructor(testCase: TestCase, load: Load, process: NodeProcess) {
    this.#testCase = testCase;
    this.#load = load;
    this.#process = process;
  }

  async run(): Promise<void> {
    const { given = {}, calls, setBackMs = 0 } = this.#testCase;
    this.#process.onTimer = this.#testCase.watched ? this.#noteTimer : undefined;
    this.#process.setBackMs = 0;
    this.#process.after(SET_BACK_AT_MS, () => {
      this.#process.setBackMs = setBackMs;
    });
    for (const [name, value] of Object.entries(given)) {
      const made = this.#make(value);
      this.#given.set(name, made);
      this.#names.set(made, name);
    }
    this.outcome.calls = calls.map(() => ({ args: [] }));
    const running: Promise<void>[] = [];
    for (const [index, call] of calls.entries()) {
      if (call.at === undefined && running.length > 0) await Promise.all(running.splice(0));
      if (call.at !== undefined && call.at > this.#now) await this.#passUntil(call.at);
      this.#begun = index + 1;
      const ended = this.#run(call, index);
      if (call.at === undefined) await ended;
      else running.push(ended);
    }
    await Promise.all(running);
    await this.#pass(AFTERWARD_MS);
  }

  /** Adds the lines that were printed since the last step. */
  notePrints(): void {
    const { steps } = this.outcome;
    const { output, printedAt } = this.#process;
    for (const line of output.slice(this.#linesNoted)) {
      steps.push(['print', line, printedAt[this.#linesNoted]!]);
      this.#linesNoted += 1;
    }
  }

  /** After an uncaught error has ended the process, records it as the result of the first call still running. */
  noteCrash(): void {
    const { output } = this.#process;
    const first = output.findLastIndex((line) => /^\w*Error\b/.test(line));
    const frames = first < 0 ? [] : placesOfError({ stack: output.slice(first).join('\n') });
    const running = this.outcome.calls.slice(0, this.#begun).find(({ at }) => at === undefined);
    if (frames.length === 0 || !running) return;
    const [error, ...message] = output[first]!.split(': ');
    const threw = { error: `an uncaught ${error}`, message: message.join(': ') };
    Object.assign(running, { threw, frames, crashed: true, at: this.outcome.steps.at(-1)![2] });
  }

  #note(kind: 'begin' | 'end' | 'fake', index: number): void {
    this.notePrints();
    this.outcome.steps.push([kind, index, this.#now]);
  }

  readonly #noteTimer: NodeProcess['onTimer'] = (name, asked, ms) => {
    const [place] = currentPlaces();
    // WebKit doesn't say where a call comes from, but no provided code sleeps in a test case.
    const isOwn = place ? place.file === `${this.#testCase.watched}.ts` : name === 'sleep';
    if (!isOwn) return;
    const delay = typeof asked === 'number' ? asked : null;
    this.notePrints();
    this.outcome.steps.push([
      'timer',
      { name, args: name === 'sleep' ? [delay] : [null, delay], ms },
      this.#now,
    ]);
  };

  get #now(): number {
    return this.#process.scheduler.now;
  }

  #pass(ms: number): Promise<void> {
    return new Promise((resolve) => this.#process.after(ms, resolve));
  }

  async #passUntil(at: number): Promise<void> {
    if (at - this.#now > LONG_PAUSE_MS) {
      await this.#pass(FOREVER_MS);
      // A leap would delay the timers of a call that's still running.
      const isIdle = this.outcome.calls.slice(0, this.#begun).every((ended) => ended.at !== undefined);
      for (let left = LEAPS; isIdle && left > 0; left--) {
        this.#process.scheduler.now += (at - this.#now) / left - 2;
        await this.#pass(1);
      }
    }
    await this.#pass(at - this.#now);
  }

  async #run({ of, name, args }: Call, index: number): Promise<void> {
    const ended = this.outcome.calls[index]!;
    const target = (this.#given.get(of) ?? this.#find(of)) as Record<string, any>;
    if (!(name in target)) throw new NotCallable(`${of} has no ${name}`);
    const made = args.map((arg) => this.#make(arg));
    if (this.#testCase.watched) ended.parameters = parametersOf(target[name]);
    this.#note('begin', index);
    try {
      const returned = await (typeof target[name] === 'function' ? target[name](...made) : target[name]);
      ended.returned = returned instanceof Error ? 'an error that was never thrown' : this.#plain(returned);
    } catch (error) {
      ended.threw = this.#describe(error);
      const isBuiltIn = (error as Error)?.constructor === Reflect.get(globalThis, ended.threw.error);
      ended.crashed = isBuiltIn && !this.#thrownByFakes.has(error);
      // Mapping a stack to the learner's files is slow, and our own solution throws many errors on purpose.
      const isNeeded = ended.crashed || this.#testCase.watched;
      if (isNeeded && !this.#thrownByFakes.has(error)) ended.frames = placesOfError(error);
    }
    this.#note('end', index);
    ended.at = this.#now;
    ended.args = made.map((arg) => this.#plain(arg));
  }

  #find(file: string): Record<string, any> {
    try {
      return this.#load(file);
    } catch (error) {
      throw new NotCallable(`${file} can't be loaded (${(error as Error).message})`);
    }
  }

  /** Makes an object note which of these fields are read. A Proxy would be simpler, but `structuredClone` rejects those. */
  #watch(object: object, fields: Record<string, unknown>): void {
    const { read } = this.outcome;
    for (const key of Object.keys(fields).filter((key) => Object.hasOwn(object, key))) {
      const get = () => {
        if (!read.includes(key)) read.push(key);
        return fields[key];
      };
      const set = (value: unknown) => Reflect.set(fields, key, value);
      Reflect.defineProperty(object, key, { get, set, enumerable: true, configurable: true });
    }
  }

  #describe(error: unknown): NonNullable<Ended['threw']> {
    if (!(error instanceof Error)) return { error: "something that isn't an Error", message: String(error) };
    const { name: _, ...fields } = this.#plain({ ...error }) as Record<string, unknown>;
    return { ...fields, error: error.constructor.name, message: error.message };
  }

  /**
   * Copies a value, so that the learner's code can change it, and replaces each `Special` in it with the real
   * thing.
   */
  #make(value: unknown): any {
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map((item) => this.#make(item));
    if (value instanceof Set) return new Set([...value].map((item) => this.#make(item)));
    if (value instanceof Map) return new Map([...value].map(([key, item]) => [key, this.#make(item)]));
    if (isSpecial(value)) return this.#instantiate(value);
    const fields = mapFields(value, (item) => this.#make(item));
    const { $base } = value as Recipe;
    const made = $base ? withFields(this.#make($base), fields) : fields;
    if (this.#testCase.watched) this.#watch(made, { ...fields });
    return made;
  }

  #instantiate(value: Special): unknown {
    if (value.$ === 'dummy') return this.#dummy(value.name);
    if (value.$ === 'float') return value.value;
    if (value.$ === 'given') return this.#given.get(value.name);
    if (value.$ === 'system') return Object.assign(new Error(value.name), { code: value.name });
    if (value.$ === 'fake') return this.#fake(value);
    if (value.$ === 'spy') return this.#spy(value);
    if (value.$ === 'method')
      return (...args: unknown[]) => (this.#given.get(value.of) as any)[value.name](...args);
    return this.#create(value);
  }

  #create(value: Extract<Special, { $: 'new' }>): unknown {
    const [file, name] = value.class.split('#') as [string, string];
    const creator = this.#find(file)[name];
    if (typeof creator !== 'function') throw new NotCallable(`${file} has no ${name}`);
    const args = value.args.map((arg) => this.#make(arg));
    if (creator.length > args.length) this.outcome.lacking ??= `a value for the new parameter of ${name}`;
    try {
      // With `new`, a plain function still returns its own object. An arrow function has no prototype.
      return creator.prototype ? new creator(...args) : creator(...args);
    } catch (error) {
      throw new NotCallable(`${name} throws ${error}`);
    }
  }

  #dummy(name: string): unknown {
    const note = (what: string) => {
      this.outcome.lacking ??= what;
    };
    return new Proxy(() => note(name), {
      get: (target, key) =>
        typeof key === 'symbol' || key in target ? Reflect.get(target, key) : note(`${key} in ${name}`),
    });
  }

  #spy({ of, name }: Extract<Special, { $: 'spy' }>): unknown {
    const [first, ...fields] = of.split('.');
    const owner = fields.reduce((object: any, field) => object?.[field], this.#given.get(first!));
    const real = owner?.[name];
    if (typeof real !== 'function') throw new NotCallable(`${of} has no ${name}`);
    const record = this.#fake({ $: 'fake', name, serial: 0, answers: [] });
    owner[name] = (...args: unknown[]) => {
      record(...args);
      return real.apply(owner, args);
    };
    return owner[name];
  }

  #fake({ name, serial, answers }: Extract<Special, { $: 'fake' }>): (...args: unknown[]) => unknown {
    const isFitted = ({ when, until }: Answer) => when !== undefined || until !== undefined;
    const inOrder = answers.filter((answer) => !isFitted(answer));
    let calls = 0;
    const give = ({ does, returns, throws }: Answer) => {
      if (does) (this.#given.get(does.of) as any)[does.name](...(this.#make(does.args) as unknown[]));
      if (!throws) return this.#make(returns);
      const error = this.#make(throws);
      this.#thrownByFakes.add(error);
      throw error;
    };
    return (...args) => {
      const shown = args.map((arg) => this.#plain(arg));
      const call: FakeCall = { name, serial, at: this.#now, args: shown, begun: this.#begun };
      this.#note('fake', this.outcome.fakes.push(call) - 1);
      const fitting = answers.find((answer) => {
        const { when = [], until = Number.POSITIVE_INFINITY } = answer;
        return isFitted(answer) && this.#now < until && includes(shown, when);
      });
      const answer = fitting ?? inOrder[Math.min(calls++, inOrder.length - 1)];
      if (!answer) return undefined;
      call.answer = answers.indexOf(answer);
      if (answer.after === undefined) return give(answer);
      const ms = answer.after === 'timeout' ? Number(args.at(-1)) : answer.after;
      return this.#pass(ms).then(() => give(answer));
    };
  }

  /**
   * A value as it would be in JSON. Sets become sorted lists, Maps become objects, given objects become their names,
   * and functions are left out.
   * @param around the objects that contain this value
   */
  #plain(value: unknown, around: readonly object[] = []): unknown {
    if (typeof value === 'function') return undefined;
    if (typeof value !== 'object' || value === null) return value;
    const name = this.#names.get(value);
    if (name !== undefined) return name;
    if (around.includes(value)) return 'a circular reference';
    const path = [...around, value];
    if (Array.isArray(value)) return value.map((item) => this.#plain(item, path));
    if (value instanceof Promise) return 'a promise that was never awaited';
    if (value instanceof Set) return [...value].map((item) => this.#plain(item, path)).sort();
    const fields: Record<string, unknown> = {};
    const readByCode = this.outcome.read.length;
    const entries = value instanceof Map ? value : Object.entries(value);
    this.outcome.read.length = readByCode;
    for (const [key, item] of entries) {
      const shown = this.#plain(item, path);
      if (shown !== undefined) fields[key] = shown;
    }
    return fields;
  }
}

/** Sets fields on an object, or on a copy if it's frozen. A field that the object computes itself stays as it is. */
function withFields(object: object, fields: Record<string, unknown>): object {
  const target = Object.isFrozen(object) ? { ...object } : object;
  for (const key of Object.keys(fields)) Reflect.set(target, key, fields[key]);
  return target;
}

/** The names in a function's list of parameters. */
function parametersOf(callable: unknown): string[] {
  const list = /\(([^)]*)\)/.exec(typeof callable === 'function' ? String(callable) : '')?.[1] ?? '';
  // The bundler adds a number to a name that another module uses, too.
  return list
    .replace(/\{[^}]*\}|\[[^\]]*\]/g, '')
    .split(',')
    .map((each) => /^[a-z_]+/i.exec(each.trim())?.[0] ?? '');
}

/** Whether a value contains everything in `wanted`. */
function includes(value: any, wanted: any): boolean {
  if (typeof wanted !== 'object' || wanted === null) return value === wanted;
  return Object.entries(wanted).every(([key, item]) => includes(value?.[key], item));
}
