import crypto from 'node:crypto';
import { type Leave, notSimulated } from '../world/program-process.ts';
import { standStill } from './real-work.ts';

/* What a program can reach without going through the simulated built-ins. */

type Module = Record<string, unknown>;
type Operation = (...args: unknown[]) => unknown;

/** The functions that reach real threads, processes, clocks, networks, and random numbers, by module. */
const REAL: Record<string, RegExp> = {
  child_process: /./,
  cluster: /./,
  crypto: /^generate/,
  dgram: /./,
  dns: /./,
  'dns/promises': /./,
  // The simulation's own file functions take precedence over these.
  fs: /./,
  'fs/promises': /./,
  http: /^(WebSocket|EventSource)$/,
  http2: /./,
  https: /./,
  inspector: /./,
  'inspector/promises': /./,
  perf_hooks: /^(monitor|eventLoop)/,
  repl: /./,
  sqlite: /./,
  tls: /./,
  vm: /./,
  wasi: /./,
  worker_threads: /./,
  zlib: /^(create|[A-Z])/,
};

/** Modules that only compute. Functions that get a callback run in a thread. */
const IN_THREADS = ['crypto', 'zlib'];

/**
 * A Node module as a simulated program sees it.
 * @param leave called when the program uses a function that isn't simulated
 */
export function withinBounds(name: string, genuine: Module, leave: Leave): Module {
  const adapt = (key: string, value: unknown) => {
    if (typeof value !== 'function') return value;
    if (REAL[name]?.test(key)) return notSimulated(`${name}.${key}`, leave);
    return IN_THREADS.includes(name) && /^[a-z]/.test(key) ? withoutTime(value as Operation) : value;
  };
  const adapted: Module = {};
  for (const [key, property] of Object.entries(Object.getOwnPropertyDescriptors(genuine))) {
    if (!property.enumerable) continue;
    // Node loads what's behind a getter only when a program reads it, which takes a while.
    const get = () => adapt(key, genuine[key]);
    if (property.get) Object.defineProperty(adapted, key, { get, enumerable: true, configurable: true });
    else adapted[key] = adapt(key, property.value);
  }
  return adapted;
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
