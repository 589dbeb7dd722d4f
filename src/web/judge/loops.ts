/** Finds endless loops from the inside, because a browser can neither measure nor inspect a busy worker. */
import type { Place } from '../../simulator/index.ts';
import { immediateCount } from '../node/process.ts';

/** No input has this many parts. A loop that gets this far without waiting is stopped before it fills the memory. */
const MAX_ROUNDS = 5_000_000;

/** How long a loop with slow rounds can run without waiting, ms. */
const MAX_BUSY_MS = 5_000;

/** A longer gap between two readings of the clock might be a tab that was asleep, ms. */
const LONGEST_GAP_MS = 250;

/** Reading the clock takes longer than most rounds of a loop, so it's read only once in this many. */
const ROUNDS_PER_POLL = 16;

const realNow = performance.now.bind(performance);

/**
 * Provides the function with which translated loops count their rounds, so that endless ones are noticed.
 * @param onEndless called once. After that, the thread does nothing until it's terminated.
 */
export function watchLoops(onEndless: (place: Place) => void): void {
  const dscWatchLoop = (file: string, line: number) => {
    let immediate = immediateCount;
    let rounds = 0;
    let busyMs = 0;
    let polledAt = 0;
    return () => {
      if (immediate !== immediateCount) {
        immediate = immediateCount;
        rounds = 0;
        busyMs = 0;
      }
      rounds += 1;
      if (rounds % ROUNDS_PER_POLL !== 0) return;
      const now = realNow();
      busyMs += Math.min(now - polledAt, LONGEST_GAP_MS);
      polledAt = now;
      if (rounds < MAX_ROUNDS && busyMs < MAX_BUSY_MS) return;
      onEndless({ file, line });
      // The reader's code could catch an error.
      for (;;);
    };
  };
  Object.assign(globalThis, { dscWatchLoop });
}
