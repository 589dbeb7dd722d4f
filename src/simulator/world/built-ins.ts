import { clocksOf } from './clock.ts';
import { filesOf, type housekeepingOf, type OutsideFiles } from './files.ts';
import { type BytesHttp, httpOf } from './http.ts';
import type { SimulatedProcess } from './process.ts';
import { randomOf } from './random.ts';
import { timersOf } from './timers.ts';
import type { World } from './world.ts';

/** Node's globals and modules, as a simulated process sees them. */
export interface BuiltIns {
  /** By name: `setTimeout`, `Date`. */
  globals: Record<string, unknown>;
  /** By name without `node:`: `http`, `fs/promises`. Modules that aren't here are the same in every world. */
  modules: Record<string, Record<string, unknown>>;
}

interface Options {
  outside: OutsideFiles;
  housekeeping?: typeof housekeepingOf;
  /** Without it, there are no WebSockets. */
  bytes?: BytesHttp;
  /** How long it takes to read the clock, ms. Default: the time it takes a node. */
  lookMs?: number | undefined;
}

/**
 * The real globals, saved before this thread enters a world. Otherwise, each world would keep the previous
 * one in memory.
 */
const real = { AbortSignal: globalThis.AbortSignal, Math: globalThis.Math };

/** What every platform simulates. */
export function builtInsOf(
  { network, disk }: World,
  process: SimulatedProcess,
  { outside, housekeeping, bytes, lookMs }: Options,
): BuiltIns {
  const { timers, promises } = timersOf(process);
  const clocks = clocksOf(process, lookMs);
  const files = filesOf(process, disk, outside, housekeeping);
  const globals = {
    ...timers,
    ...clocks,
    Math: Object.create(real.Math, { random: { value: process.random } }),
    AbortSignal: abortSignalOf(timers.setTimeout),
  };
  const modules = {
    http: httpOf(network, process, bytes),
    fs: files.fs,
    'fs/promises': files.promises,
    timers: { ...timers, promises },
    'timers/promises': promises,
    perf_hooks: { performance: clocks.performance },
    crypto: randomOf(process),
  };
  return { globals, modules: modules as unknown as BuiltIns['modules'] };
}

/** `AbortSignal` with a `timeout` in virtual time. */
function abortSignalOf(
  setTimeout: (callback: () => void, ms: number) => { unref(): void },
): typeof AbortSignal {
  const timeout = (ms: number) => {
    // Node throws an error for anything but a whole number of 32 bits.
    if (ms !== ms >>> 0) real.AbortSignal.timeout(ms);
    const controller = new AbortController();
    setTimeout(() => {
      controller.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError'));
    }, ms).unref();
    return controller.signal;
  };
  return new Proxy(real.AbortSignal, {
    get: (target, key) => (key === 'timeout' ? timeout : Reflect.get(target, key)),
  });
}
