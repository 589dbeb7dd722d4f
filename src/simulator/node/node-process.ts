import { AsyncResource } from 'node:async_hooks';
import http from 'node:http';
import { createRequire, isBuiltin } from 'node:module';
import net from 'node:net';
import { join } from 'node:path';
import { Script } from 'node:vm';
import { ClientRequest } from '../world/http-client.ts';
import { HttpConnection, IncomingMessage } from '../world/http-message.ts';
import { HttpServer, ServerResponse } from '../world/http-server.ts';
import {
  type CompiledProgram,
  PARAMETERS,
  ProgramProcess,
  type Surroundings,
} from '../world/program-process.ts';
import type { Scheduled } from '../world/scheduler.ts';
import { Server } from '../world/server.ts';
import { Socket } from '../world/socket.ts';
import type { Place, Unsimulated, World } from '../world/world.ts';
import { BOUNDED_GLOBALS, completeClass, HARMLESS_MODULES, unsimulated, withinBounds } from './boundary.ts';
import { nodeBuiltInsOf } from './built-ins.ts';
import { directPackage, packageOf } from './direct-package.ts';
import {
  atomicsOf,
  consoleOf,
  type ModuleOf,
  moreFilesOf,
  moreHttpOf,
  performanceOf,
  processOf,
  smallModulesOf,
} from './everyday.ts';
import { runningNode } from './host.ts';
import { newCryptoOf, temporalOf } from './newer-node.ts';
import type { Program } from './program.ts';
import { currentPlaces, mapStackTraces } from './stack-traces.ts';

const require = createRequire(import.meta.url);

/** The real globals, saved before this thread enters a world. */
const real = { process, performance, Atomics };

const compiled = new WeakMap<Program, CompiledProgram>();
const folders = new WeakMap<CompiledProgram, string>();

/**
 * Compiles a program once. Each call to the result starts a process with its own module instances, but V8
 * doesn't have to optimize the code again.
 */
export function compile(program: Program): CompiledProgram {
  const known = compiled.get(program);
  if (known) return known;
  mapStackTraces(program);
  const run = (body: string) => {
    const code = `(async (${PARAMETERS.join(', ')}) => { 'use strict';\n${body}\n})`;
    return new Script(code, { filename: program.file, lineOffset: -1 }).runInThisContext();
  };
  let start: CompiledProgram;
  try {
    start = run(program.code);
  } catch (error) {
    start = run(`__leave(${JSON.stringify(`code that the simulation can't load (${error})`)});`);
  }
  compiled.set(program, start);
  folders.set(start, program.folder);
  return start;
}

/** How often a node that's shutting down checks whether it's done, virtual ms. */
const IDLE_POLL_MS = 5;

/** The globals that are looked up in the running node first. Those in `PARAMETERS` are each node's own anyway. */
const redirected = new Set<string | symbol>(PARAMETERS);

const OBJECT_KEYS = new Set(Reflect.ownKeys(Object.prototype));

/**
 * Programs share the thread's `Object.prototype`. One that writes to `users["__proto__"][id]` adds a field to it,
 * which must not reach the next program, such as the learner's corrected code.
 */
function restoreObjectPrototype(): void {
  for (const key of Reflect.ownKeys(Object.prototype))
    if (!OBJECT_KEYS.has(key)) Reflect.deleteProperty(Object.prototype, key);
}

let leavingListener = (_by: Unsimulated) => {};

/** @param listener called as soon as the first program of a world leaves the simulation */
export function onLeaving(listener: typeof leavingListener): void {
  leavingListener = listener;
}

/** A node written in TypeScript, in a world that runs in Node. */
export class NodeProcess extends ProgramProcess {
  /** The folder of its code, which is also its working directory. */
  readonly folder: string;
  #globals: Record<string | symbol, unknown> = {};
  /** Whether its program can tell which async context a callback runs in. Keeping track of that takes time. */
  #seesContext = false;

  /** @param output where to add the lines it prints */
  constructor(world: World, name: string, program: CompiledProgram, output: string[]) {
    super(world, name, program, output);
    this.folder = folders.get(program) ?? '.';
    restoreObjectPrototype();
  }

  override after(ms: number, run: () => void): Scheduled {
    return super.after(ms, this.#seesContext ? AsyncResource.bind(run) : run);
  }

  /** As in Node, a program that has started nothing ends right away. */
  override async run(args: string[], env: Record<string, string>): Promise<void> {
    await super.run(args, env);
    if (this.isIdle) this.after(IDLE_POLL_MS, () => this.#exitIfIdle());
  }

  /** A program doesn't have to call `process.exit`. It's enough to close its server. */
  override terminate(): void {
    super.terminate();
    const poll = () => {
      this.#exitIfIdle();
      if (this.isAlive) this.after(IDLE_POLL_MS, poll);
    };
    this.after(IDLE_POLL_MS, poll);
  }

  #exitIfIdle(): void {
    if (this.isIdle) this.end(Number(Object(this.#globals.process).exitCode ?? 0));
  }

  override leave(what: string, place?: Place): never {
    if (!this.world.unsimulated) {
      this.world.unsimulated = { node: this.name, what, ...this.#causeOf(place ? [place] : currentPlaces()) };
      leavingListener(this.world.unsimulated);
    }
    return super.leave(what);
  }

  /** Ends the run, because the program blocks for longer than any node may. */
  block(what: string): never {
    const cause = this.#causeOf(currentPlaces());
    this.world.unsimulated ??= {
      node: this.name,
      what,
      ...cause,
      runaway: 'blocks',
      printed: this.lastLines,
    };
    return this.leave(what);
  }

  /** The learner's innermost line, and the package that's running inside of it, if any. @param calls innermost first */
  #causeOf(calls: readonly Place[]): Pick<Unsimulated, 'place' | 'package'> {
    const place = calls.find(({ file }) => !packageOf(file));
    const inside = place ? calls.slice(0, calls.indexOf(place)) : calls;
    const running = inside.flatMap(({ file }) => packageOf(file) ?? []);
    const name = directPackage(this.folder, running);
    return { ...(place && { place }), ...(name && { package: name }) };
  }

  protected surroundings(common: Record<string, unknown>): Surroundings {
    const { globals, modules } = nodeBuiltInsOf(this.world, this, { folder: this.folder });
    const bounded = (name: keyof typeof real, simulated: object) =>
      withinBounds(name, real[name], simulated, this);
    const load = (name: string) => {
      if (name === 'process' || name === 'console') return globals[name];
      if (!isBuiltin(`node:${name}`)) {
        // Like Node, this throws if a package isn't installed. Programs do without optional ones.
        if (/^@?[\w-]+(\/|$)/.test(name)) createRequire(join(this.folder, 'main.ts')).resolve(name);
        return undefined;
      }
      this.#seesContext ||= name === 'async_hooks';
      const genuine = require(`node:${name}`);
      if (HARMLESS_MODULES.test(name)) return modules[name] ? { ...genuine, ...modules[name] } : genuine;
      return withinBounds(name, genuine, modules[name] ?? {}, this);
    };
    const loaded = new Map<string, unknown>();
    const moduleOf = ((name: string) =>
      loaded.get(name) ?? loaded.set(name, load(name)).get(name)) as ModuleOf;
    // A live node's folder exists, too, even while it's empty.
    this.world.disk.folders.add(Object(common.env).DATA_DIR ?? '/data');
    const own = processOf(this, common, moduleOf);
    Object.assign(modules, smallModulesOf(this, moduleOf), moreFilesOf(this, modules, moduleOf));
    modules.http = moreHttpOf(this, modules.http as never);
    globals.process = bounded('process', own);
    const clock = globals.performance as Performance;
    globals.performance = bounded('performance', performanceOf(clock));
    // Other members are read only once, but this one changes if the clock jumps ahead.
    Object.defineProperty(globals.performance, 'timeOrigin', { get: () => clock.timeOrigin });
    globals.Atomics = bounded('Atomics', atomicsOf(this));
    globals.console = consoleOf(this, own.stdout);
    modules.perf_hooks = { performance: globals.performance };
    const { now } = globals.Date as DateConstructor;
    modules.crypto = { ...modules.crypto, ...newCryptoOf(modules.crypto!, now), webcrypto: globals.crypto };
    for (const [name, genuine] of Object.entries(BOUNDED_GLOBALS)) {
      globals[name] = name === 'Temporal' ? temporalOf(genuine, now) : unsimulated(name, genuine, this);
      NodeProcess.#declare(name);
    }
    return { globals, moduleOf };
  }

  /** After `globalThis.verbose = true`, a program can also say `verbose`. Hono replaces `Response` that way. */
  protected override globalOf(own: Record<string | symbol, unknown>): object {
    this.#globals = own;
    return super.globalOf(own, NodeProcess.#declare);
  }

  static #declare(key: string | symbol): void {
    if (redirected.has(key) || typeof key === 'symbol') return;
    redirected.add(key);
    const original = Reflect.get(globalThis, key);
    const globals = () => {
      const node = runningNode();
      return node instanceof NodeProcess ? node.#globals : {};
    };
    const get = () => (key in globals() ? globals()[key] : original);
    const set = (value: unknown) => Reflect.set(globals(), key, value);
    Object.defineProperty(globalThis, key, { get, set, configurable: true });
  }
}

const running = {
  leave(what: string): never {
    const node = runningNode();
    if (node instanceof NodeProcess) node.leave(what);
    throw new Error(`${what} isn't simulated.`);
  },
};

for (const [name, simulated, genuine] of [
  ['http.Server', HttpServer, http.Server],
  ['http.IncomingMessage', IncomingMessage, http.IncomingMessage],
  ['http.ServerResponse', ServerResponse, http.ServerResponse],
  ['http.ClientRequest', ClientRequest, http.ClientRequest],
  ['net.Server', Server, net.Server],
  ['net.Socket', Socket, net.Socket],
  ['net.Socket', HttpConnection, net.Socket],
] as const) {
  completeClass(name, simulated.prototype, genuine.prototype, running);
}
