import type { Network as LinkProxy } from '../../stack/proxy/network.ts';
import type { SimulatedNode } from '../runtime.ts';
import { builtInsOf } from '../world/built-ins.ts';
import { EPOCH } from '../world/clock.ts';
import { type CompiledProgram, ProgramProcess, type Surroundings } from '../world/program-process.ts';
import type { World } from '../world/world.ts';
import { webSocketOf } from './client-web-socket.ts';
import { Buffer } from './modules/buffer.ts';
import { createHash } from './modules/hash.ts';
import * as util from './modules/util.ts';
import { WEB_SOCKETS, WebSocketServer } from './server-web-socket.ts';

/** The modules that are the same for all nodes. */
const MODULES: Record<string, object> = {
  buffer: { Buffer },
  // The nodes' paths don't have any `..` in them.
  path: { join: (...parts: string[]) => parts.join('/').replace(/\/+/g, '/') },
  module: { flushCompileCache: () => {} },
  util,
  ws: { WebSocketServer },
};

/** A program's own files. It only checks whether they exist. */
const PROGRAM = {
  read: (path: string) => (path.endsWith('.ts') ? Buffer.alloc(0) : undefined) as never,
  list: () => undefined,
};

/** A timer that a program has started and that hasn't fired yet. */
export interface Wait {
  /** The name of the function that it will call. Programs for pages are minified, so only a property's name is kept. */
  callback: string;
  /** Epoch ms. */
  dueAt: number;
}

/** A node of our solution, in a world that runs in a page. It has only what that code needs of Node. */
export class PageProcess extends ProgramProcess implements SimulatedNode {
  readonly waits = new Set<Wait>();
  readonly proxy: LinkProxy;

  /**
   * @param output where to add the lines it prints
   * @param proxy carries its WebSockets
   */
  constructor(world: World, name: string, program: CompiledProgram, output: string[], proxy: LinkProxy) {
    super(world, name, program, output);
    this.proxy = proxy;
  }

  protected surroundings(process: Record<string, unknown>): Surroundings {
    const { world, proxy } = this;
    const { globals, modules } = builtInsOf(world, this, { outside: PROGRAM, bytes: WEB_SOCKETS });
    const print = (...values: unknown[]) => this.print(util.format(...values));
    Object.assign(globals, notingTimers(this, globals as never), {
      crypto: Object.assign(modules.crypto!, { createHash }),
      WebSocket: webSocketOf(this, world.network, proxy),
      process: { ...process, stdout: { write: print } },
      console: { log: print, error: print },
    });
    // In a simulated world, each request has a connection of its own.
    Object.assign(modules.http!, { Agent: class {} });
    const all: Record<string, unknown> = { ...MODULES, ...modules, process: globals.process };
    return { globals, moduleOf: (name) => all[name] };
  }
}

type Timers = Pick<typeof globalThis, 'setTimeout' | 'clearTimeout'>;

/** The timers of a process, which also note what it's waiting for. */
function notingTimers({ waits, scheduler }: PageProcess, { setTimeout, clearTimeout }: Timers) {
  const known = new WeakMap<object, Wait>();
  return {
    setTimeout: (callback: (...args: unknown[]) => void, ms: number, ...args: unknown[]) => {
      const wait = { callback: callback.name, dueAt: EPOCH + scheduler.now + ms };
      const timer = setTimeout(() => {
        waits.delete(wait);
        callback(...args);
      }, ms);
      known.set(timer, wait);
      waits.add(wait);
      return timer;
    },
    clearTimeout: (timer: NodeJS.Timeout | undefined) => {
      if (timer) waits.delete(known.get(timer)!);
      clearTimeout(timer);
    },
  };
}
