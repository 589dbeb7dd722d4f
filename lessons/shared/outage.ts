import type { MeasuredAnswer, ProbedCluster } from '../../src/verify/authoring.ts';

/** The time from one attempt to the next, ms. */
const TRY_EVERY_MS = 100;
/** How many attempts can be in progress at the same time. */
const MAX_WAITING = 20;

/** Shorter gaps are normal, ms. */
const GAP_MS = 400;
/** A gap this long at the end of a fault means that nothing has recovered, ms. */
const LASTING_MS = 2_000;

/** The possible answers when a prediction asks how long something doesn't work during a fault. */
export const OUTAGES = ['no time at all', 'a while, but it recovers by itself', 'until the fault is undone'];

/** An answer that still needs its explanation. */
type Outage = Omit<MeasuredAnswer, 'why'>;

/**
 * Finds the longest time without a success so far, as one of OUTAGES.
 * @param from when the fault began, epoch ms
 * @param successes when attempts succeeded, epoch ms, in order
 */
export function outageSince(from: number, successes: readonly number[]): Outage {
  const moments = [from, ...successes.filter((at) => at > from), Date.now()];
  const gaps = moments.slice(1).map((at, index) => at - moments[index]!);
  const [longest, last] = [Math.max(...gaps), gaps.at(-1)!];
  if (last >= LASTING_MS) return { option: 2, measured: `${seconds(last)}, and counting` };
  if (longest < GAP_MS) return { option: 0, measured: `never for longer than ${seconds(longest)}` };
  return { option: 1, measured: seconds(longest) };
}

/** Tries something ten times a second, and measures how long it doesn't work. */
export class Attempts {
  readonly #successes: number[] = [];
  #waiting = 0;
  #isOver = false;

  /** @param attempt gets the number of the attempt, and returns whether it worked */
  constructor(cluster: ProbedCluster, attempt: (number: number) => Promise<boolean>) {
    // The code that waits for the result also notices Ctrl-C, and reports it.
    this.#repeat(cluster, attempt).catch(() => {});
  }

  /** Stops trying. @returns the longest time without a success since `from` (epoch ms) */
  end(from: number): Outage {
    this.#isOver = true;
    return outageSince(from, this.#successes);
  }

  async #repeat(cluster: ProbedCluster, attempt: (number: number) => Promise<boolean>): Promise<void> {
    for (let number = 0; !this.#isOver; number++) {
      if (this.#waiting < MAX_WAITING) void this.#try(attempt(number));
      await cluster.elapse(TRY_EVERY_MS);
    }
  }

  async #try(attempt: Promise<boolean>): Promise<void> {
    this.#waiting++;
    if (await attempt.catch(() => false)) this.#successes.push(Date.now());
    this.#waiting--;
  }
}

function seconds(ms: number): string {
  return ms < 1000 ? `${Math.round(ms)} ms` : `${(ms / 1000).toFixed(1)} s`;
}
