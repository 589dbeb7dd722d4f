import { Queue } from '../../machine/queue.ts';
import { type BuiltIns, builtInsOf } from '../world/built-ins.ts';
import { SimulatedProcess } from '../world/process.ts';
import type { World } from '../world/world.ts';

/** What the running world's host finds around it. */
let running: BuiltIns;

/** A page can have several clusters, but only one world runs at a time. */
const turns = new Queue();

type Globals = typeof globalThis;

/*
 * In a page, the proxy and the faults see these in place of the page's own timers and clocks (`bundle.ts` makes sure of
 * that). They belong to the world that's running.
 */
const setTimeout = (...args: unknown[]) => call(running.globals.setTimeout, args);
const clearTimeout = (...args: unknown[]) => call(running.globals.clearTimeout, args);
const setInterval = (...args: unknown[]) => call(running.globals.setInterval, args);
const random = () => (running.globals.Math as Math).random();
const VirtualMath = /* @__PURE__ */ Object.create(Math, { random: { value: random } });
const crypto = { getRandomValues: /* @__PURE__ */ fromModule('crypto', 'getRandomValues') };
const now = () => (running.globals.Date as Globals['Date']).now();
const clock = () => running.globals.performance as Performance;
const performance = {
  now: () => clock().now(),
  get timeOrigin() {
    return clock().timeOrigin;
  },
};
const VirtualDate = { now };

export {
  clearTimeout,
  clearTimeout as clearInterval,
  crypto,
  performance,
  setInterval,
  setTimeout,
  VirtualDate as Date,
  VirtualMath as Math,
};

/** A function of one of the running process's modules. */
export function fromModule(module: string, name: string): (...args: unknown[]) => unknown {
  return (...args) => call(running.modules[module]?.[name], args);
}

function call(what: unknown, args: unknown[]): unknown {
  return (what as (...args: unknown[]) => unknown)(...args);
}

/** dsc's own process in a simulated world. */
export class Host extends SimulatedProcess {
  readonly #builtIns: BuiltIns;

  constructor(world: World) {
    super(world.scheduler, 'dsc', world.randomFor('dsc'));
    const outside = { read: () => undefined, list: () => undefined };
    this.#builtIns = builtInsOf(world, this, { outside, lookMs: 0 });
  }

  /**
   * Runs code that belongs to this world, and everything that it triggers. It can't wait for events.
   * @throws whatever the code throws
   */
  run(code: () => unknown): Promise<void> {
    return turns.run(async () => {
      running = this.#builtIns;
      await Promise.all([code(), new Promise<void>(afterThisTask)]);
    });
  }

  /**
   * Runs the next event, with everything that it triggers.
   * @param until virtual ms
   * @returns false if no event is due by then
   */
  async turn(until?: number): Promise<boolean> {
    const event = this.scheduler.next(until);
    if (!event) return false;
    await this.run(() => {
      try {
        event.run();
      } catch (error) {
        if (!event.owner) throw error;
        event.owner.crash(error);
      }
    });
    return true;
  }
}

/** Runs a function as soon as everything that the current task has triggered is done. */
export const afterThisTask: (run: () => void) => void =
  // Node has a quicker way, which doesn't keep the process from ending.
  globalThis.setImmediate ?? taskQueue();

/** In WebKit, a message is slow. But a browser also finishes all promises between two listeners for the same message. */
function taskQueue(stepsPerMessage = 64): (run: () => void) => void {
  const { port1, port2 } = new MessageChannel();
  const waiting: (() => void)[] = [];
  let isScheduled = false;
  const schedule = () => {
    isScheduled = waiting.length > 0;
    if (isScheduled) port2.postMessage(undefined);
  };
  for (let n = 0; n < stepsPerMessage; n++) port1.addEventListener('message', () => waiting.shift()?.());
  port1.onmessage = schedule;
  return (run) => {
    waiting.push(run);
    if (!isScheduled) schedule();
  };
}
