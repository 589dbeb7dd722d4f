import { EventEmitter } from 'events';
import { format } from 'util';
import type { BuiltIns } from './built-ins.ts';
import { SimulatedProcess } from './process.ts';
import type { Place, World } from './world.ts';

/** Thrown when a program exits, so that nothing after `process.exit` runs. */
const ENDED = Symbol('process.exit');

/** Global functions that would bypass the simulation, unless the platform has simulated ones. */
const NOT_SIMULATED = ['fetch', 'WebSocket', 'EventSource', 'BroadcastChannel', 'MessageChannel'];

/**
 * Names that a program can use without importing them. Each simulated process has its own values for them.
 */
export const PARAMETERS: readonly string[] = [
  '__builtIn',
  '__modules',
  'require',
  'global',
  'globalThis',
  'process',
  'console',
  'setTimeout',
  'setInterval',
  'setImmediate',
  'clearTimeout',
  'clearInterval',
  'clearImmediate',
  'performance',
  'Date',
  'Math',
  'AbortSignal',
  'crypto',
  ...NOT_SIMULATED,
];

/** A program that's ready to run. Its arguments are the values of `PARAMETERS`. */
export type CompiledProgram = (...values: unknown[]) => Promise<unknown>;

/** Called when a program does something that isn't simulated. */
export type Leave = (what: string) => never;

/** What a program finds around it, besides the simulated world. */
export interface Platform {
  builtInsOf(world: World, process: SimulatedProcess): BuiltIns;
  /** A module as the program sees it. @param simulated the modules that belong to its process */
  moduleOf(name: string, simulated: BuiltIns['modules'], leave: Leave): unknown;
  /** The real `process`, for everything that isn't simulated. */
  readonly process: Pick<NodeJS.Process, 'execPath'>;
  /** The place in the program's own code that's running now, if that's known. */
  currentPlace(): Place | undefined;
}

/** A process whose program is JavaScript. */
export class ProgramProcess extends SimulatedProcess {
  readonly #world: World;
  readonly #program: CompiledProgram;
  readonly #platform: Platform;
  readonly #events = new EventEmitter();

  /** @param output where to add the lines it prints */
  constructor(world: World, name: string, program: CompiledProgram, output: string[], platform: Platform) {
    super(world.scheduler, name, world.randomFor(name), output);
    this.#world = world;
    this.#program = program;
    this.#platform = platform;
  }

  /** Runs the program from its beginning. */
  run(args: string[], env: Record<string, string>): void {
    this.load(args, env).catch((error) => this.crash(error));
  }

  /** Runs the program until it has loaded. @returns what it exports */
  load(args: string[], env: Record<string, string>): Promise<unknown> {
    const builtIns = this.#platform.builtInsOf(this.#world, this);
    const modules = new Map<string, () => unknown>();
    const leave: Leave = (what) => this.#leave(what);
    const builtIn = (name: string): unknown =>
      /^(node:)?process$/.test(name) ? process : this.#platform.moduleOf(name, builtIns.modules, leave);
    const process = this.#process(args, env, leave, builtIn);
    const console = this.#console();
    Object.assign(builtIns.modules, {
      module: { createRequire: () => builtIn, flushCompileCache: () => {} },
    });
    const unknown = NOT_SIMULATED.map((name) => [name, notSimulated(name, leave)]);
    const own: Record<string, unknown> = {
      ...Object.fromEntries(unknown),
      ...builtIns.globals,
      process,
      console,
    };
    const global = globalOf(own);
    const values: Record<string, unknown> = {
      ...own,
      __builtIn: builtIn,
      __modules: modules,
      require: (name: string) => modules.get(name)?.() ?? builtIn(name),
      global,
      globalThis: global,
    };
    return this.#program(...PARAMETERS.map((name) => values[name]));
  }

  /** Sends SIGTERM. */
  terminate(): void {
    this.after(0, () => {
      if (!this.#events.emit('SIGTERM', 'SIGTERM')) this.end(null, 'SIGTERM');
    });
  }

  /** Sends the program a message, like the parent of a child process. */
  tell(message: unknown): void {
    this.after(0, () => this.#events.emit('message', message));
  }

  override crash(error: unknown): void {
    if (error === ENDED || !this.isAlive) return;
    if (this.#events.listenerCount('uncaughtException') > 0) {
      this.#events.emit('uncaughtException', error);
      return;
    }
    this.print(error instanceof Error ? (error.stack ?? String(error)) : `Uncaught ${format(error)}`);
    this.end(1);
  }

  /** Ends the program, because it does something that isn't simulated. */
  #leave(what: string): never {
    const place = this.#platform.currentPlace();
    this.#world.unsimulated ??= { node: this.name, what, ...(place && { place }) };
    throw ENDED;
  }

  #process(
    args: string[],
    env: Record<string, string>,
    leave: Leave,
    builtIn: (name: string) => unknown,
  ): object {
    const print = (text: unknown) => {
      this.print(String(text));
      return true;
    };
    const stream = Object.assign(new EventEmitter(), { write: print, isTTY: false });
    const { process } = this.#platform;
    const own: Record<string | symbol, unknown> = {
      argv: [process.execPath, 'main.ts', ...args],
      env: { ...env },
      pid: 1,
      // As in a container, so that a seed means the same on every system.
      platform: 'linux',
      stdout: stream,
      stderr: stream,
      exitCode: undefined,
      exit: (code?: number) => {
        this.end(Number(code ?? own.exitCode ?? 0));
        throw ENDED;
      },
      abort: () => {
        this.end(null, 'SIGABRT');
        throw ENDED;
      },
      kill: (pid: number, signal = 'SIGTERM') => {
        if (pid !== own.pid) leave('process.kill');
        if (!this.#events.emit(signal, signal)) this.end(null, signal);
        return true;
      },
      getBuiltinModule: builtIn,
      uptime: () => (this.scheduler.now - this.startedAt) / 1_000,
      hrtime: Object.assign(
        () => {
          const { now } = this.scheduler;
          return [Math.floor(now / 1_000), Math.floor((now % 1_000) * 1e6)];
        },
        { bigint: () => BigInt(Math.floor(this.scheduler.now * 1e6)) },
      ),
    };
    for (const name of ['on', 'once', 'off', 'emit', 'addListener', 'removeListener', 'removeAllListeners']) {
      own[name] = (this.#events as any)[name].bind(this.#events);
    }
    return new Proxy(process, {
      get: (target, key) => {
        if (key in own) return own[key];
        const value = Reflect.get(target, key);
        return typeof value === 'function' ? value.bind(target) : value;
      },
      set: (_target, key, value) => {
        own[key] = value;
        return true;
      },
    });
  }

  /** Everything goes to the node's log. Unlike in Node, tables, counters, and timers print only their arguments. */
  #console(): Record<string, unknown> {
    const print = (...values: unknown[]) => this.print(format(...values));
    const assert = (holds: unknown, ...values: unknown[]) => holds || print('Assertion failed:', ...values);
    const methods = Object.keys(console).filter((name) => /^[a-z]/.test(name));
    return { ...console, ...Object.fromEntries(methods.map((name) => [name, print])), assert };
  }
}

/** A function that ends the simulation. It can also be called with `new`. */
export function notSimulated(what: string, leave: Leave): () => void {
  return function leaving() {
    leave(what);
  };
}

/** The global object of a process. Other processes don't see what this one sets there. */
function globalOf(own: Record<string | symbol, unknown>): typeof globalThis {
  const global: typeof globalThis = new Proxy(globalThis, {
    get: (target, key) => {
      if (key === 'globalThis' || key === 'global') return global;
      return key in own ? own[key] : Reflect.get(target, key);
    },
    has: (target, key) => key in own || Reflect.has(target, key),
    set: (_target, key, value) => {
      own[key] = value;
      return true;
    },
  });
  return global;
}
