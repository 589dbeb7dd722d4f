import type { SimulatedProcess } from './process.ts';

/** The date and time when every world begins, epoch ms. */
export const EPOCH = Date.UTC(2026, 0, 1, 12);

/**
 * How long it takes a program to read the clock, ms. If it took no time, a loop that polls the clock would
 * never end.
 */
const LOOK_MS = 0.001;

/**
 * If a program reads the clock this many times in a row, it's waiting in a loop. From then on, each reading
 * takes longer.
 */
const MANY_LOOKS = 1_000;

/**
 * The real clocks, saved before this thread enters a world. Otherwise, each world would keep the previous one
 * in memory.
 */
const real = { performance: globalThis.performance, Date: globalThis.Date };

/**
 * The clocks of a process: `performance` and `Date`, as its program sees them.
 * @param lookMs how long it takes to read them, ms
 */
export function clocksOf(
  process: SimulatedProcess,
  lookMs = LOOK_MS,
): { performance: Performance; Date: DateConstructor } {
  const { scheduler } = process;
  let event = 0;
  let looks = 0;
  // A trace reads `Date.now()`, `performance.timeOrigin`, and `performance.now()` in a row, to get one precise time.
  // Those count as one reading, so `partsRead` says how many of them have just been read.
  let partsRead = 0;
  const elapsed = () => scheduler.now - process.startedAt + process.aheadMs;
  const look = () => {
    looks = event === scheduler.count ? looks + 1 : 0;
    event = scheduler.count;
    if (scheduler.now !== process.polledAt) scheduler.now += lookMs * Math.max(1, looks / MANY_LOOKS);
    return elapsed();
  };
  const wallClock = () => {
    partsRead = 1;
    return Math.floor(EPOCH + process.startedAt + look() - process.setBackMs);
  };
  const timeOrigin = () => {
    partsRead = partsRead === 1 ? 2 : 0;
    return EPOCH + process.startedAt - process.aheadMs;
  };
  const now = () => {
    const isLastPart = partsRead === 2;
    partsRead = 0;
    return isLastPart ? elapsed() : look();
  };
  const performance = Object.create(real.performance, {
    now: { value: now },
    timeOrigin: { get: timeOrigin },
  });
  const VirtualDate: DateConstructor = new Proxy(real.Date, {
    construct: (target, args, newTarget) =>
      Reflect.construct(
        target,
        args.length === 0 ? [wallClock()] : args,
        newTarget === VirtualDate ? target : newTarget,
      ),
    apply: () => new real.Date(wallClock()).toString(),
    get: (target, key) => (key === 'now' ? wallClock : Reflect.get(target, key)),
  });
  return { performance, Date: VirtualDate };
}
