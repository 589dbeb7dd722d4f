import crypto from 'node:crypto';
import { notSimulated, type ProgramProcess } from '../world/program-process.ts';
import { standStill } from './real-work.ts';

/* What a program can reach of the real Node. Every function that's neither simulated nor listed here leaves the simulation. */

type Members = Record<string, unknown>;
type Operation = (...args: unknown[]) => unknown;
type Leaving = Pick<ProgramProcess, 'leave'>;

/** Modules that reach no real threads, processes, clocks, files, or networks. */
export const HARMLESS_MODULES =
  /^(assert|async_hooks|buffer|constants|diagnostics_channel|events|path|punycode|querystring|readline|stream|string_decoder|url|util)(\/|$)/;

/** The harmless members of all others. */
const HARMLESS: Record<string, RegExp> = {
  Atomics: /^(?!wait)/,
  crypto: /^(?!generate|set)/,
  http: /^(Agent|globalAgent|METHODS|STATUS_CODES|validateHeader)/,
  module: /^(builtinModules|isBuiltin)$/,
  net: /^(isIP|BlockList|SocketAddress|getDefault)/,
  os: /^(?!set)/,
  perf_hooks: /^createHistogram$/,
  process: /^(nextTick|(cpu|memory|resource)Usage|\w+Memory|gete?[gu]id|allowedNodeEnvironmentFlags)$/,
  v8: /^(serialize|deserialize|getHeap\w*Statistics)$/,
  zlib: /^(?!create|[A-Z])/,
};

/** Their functions only compute, but do so in a thread if they get a callback. */
const IN_THREADS = ['crypto', 'zlib'];

/**
 * A module or a global as a simulated program sees it.
 * @param name `fs/promises`, `performance`
 * @param simulated takes the place of the genuine members with the same names
 */
export function withinBounds(name: string, genuine: object, simulated: object, process: Leaving): Members {
  const adapt = (key: string) => {
    if (Object.hasOwn(simulated, key)) return (simulated as Members)[key];
    const value = (genuine as Members)[key];
    if (HARMLESS[name]?.test(key)) {
      const isInThread = typeof value === 'function' && IN_THREADS.includes(name) && /^[a-z]/.test(key);
      return isInThread ? withoutTime(value as Operation) : value;
    }
    if (typeof value === 'function') return notSimulated(`${name}.${key}`, process);
    const isData = typeof value !== 'object' || value === null || Array.isArray(value);
    return isData ? value : withinBounds(`${name}.${key}`, value, {}, process);
  };
  const adapted = typeof genuine === 'function' ? notSimulated(name, process) : {};
  for (const key of new Set([...membersOf(genuine), ...Object.keys(simulated)])) {
    const set = (value: unknown) => Object.defineProperty(adapted, key, { value, writable: true });
    // Node loads some members only when a program reads them, which takes a while.
    const get = () => (set(adapt(key)) as Members)[key];
    Object.defineProperty(adapted, key, { get, set, enumerable: true, configurable: true });
  }
  return adapted;
}

/** The names of an object's public members, including the inherited ones. */
export function membersOf(value: object | null): string[] {
  if (value === null || value === Object.prototype || value === Function.prototype) return [];
  const names = typeof value === 'function' ? Object.keys(value) : Object.getOwnPropertyNames(value);
  const own = names.filter((name) => !name.startsWith('_') && name !== 'constructor');
  return [...own, ...membersOf(Object.getPrototypeOf(value))];
}

/** Adds the methods that a simulated class lacks. They leave the simulation. @param name `net.Socket` */
export function completeClass(name: string, simulated: object, genuine: object, process: Leaving): void {
  for (let from = genuine; from !== Object.prototype; from = Object.getPrototypeOf(from)) {
    for (const [key, property] of Object.entries(Object.getOwnPropertyDescriptors(from))) {
      if (key in simulated || key.startsWith('_') || typeof property.value !== 'function') continue;
      Object.defineProperty(simulated, key, { ...property, value: notSimulated(`${name}.${key}`, process) });
    }
  }
}

/** Stops virtual time until the callback has been called. */
function withoutTime(run: Operation): Operation {
  return (...args) => {
    const callback = args.at(-1);
    if (typeof callback !== 'function') return run(...args);
    const ended = new Promise<unknown[]>((resolve) => {
      run(...args.slice(0, -1), (...results: unknown[]) => resolve(results));
    });
    return void standStill(ended).then((results) => callback(...results));
  };
}

const { subtle: genuineSubtle } = crypto.webcrypto;

/** `crypto.subtle`, whose operations take no virtual time. */
export const subtle = new Proxy(genuineSubtle, {
  get: (target, key) => {
    const operation = Reflect.get(target, key);
    if (typeof operation !== 'function') return operation;
    return (...args: unknown[]) => standStill(operation.apply(target, args));
  },
});
