import type { MeasuredAnswer, ProbedCluster } from '../../src/verify/authoring.ts';

/** The time from one attempt to the next, ms. */
const TRY_EVERY_MS = 100;
/** How many attempts can be in progress at the same time. */
const MAX_WAITING = 20;

/** Shorter gaps are normal, ms. */
const GAP_MS = 300;
/** A busy machine can cause gaps up to this long, so they count only if something else explains them, ms. */
const STALL_MS = 1_000;
/** A gap this long at the end of a fault means that nothing has recovered, ms. So does half of a short fault. */
const LASTING_MS = 2_000;

/** The possible answers when a prediction asks how long something doesn't work during a fault. */
export const OUTAGES = ['no time at all', 'a while, but it recovers by itself', 'until the fault is undone'];

/** An answer that still needs its explanation. */
type Outage = Omit<MeasuredAnswer, 'why'>;

/** Times without a success, ms. */
export interface Gaps {
  longest: number;
  /** The one that hasn't ended yet. */
  last: number;
  total: number;
}

/**
 * @param from when the fault began, epoch ms
 * @param successes when attempts succeeded, epoch ms, in order
 */
export function gapsSince(from: number, successes: readonly number[]): Gaps {
  const now = Date.now();
  const moments = [from, ...successes.filter((at) => at > from), now];
  const gaps = moments.slice(1).map((at, index) => at - moments[index]!);
  return { longest: Math.max(...gaps), last: gaps.at(-1)!, total: now - from };
}

/**
 * Chooses one of OUTAGES.
 * @param cause what is known to have interrupted the nodes
 */
export function outageOf({ longest, last, total }: Gaps, cause?: 'election'): Outage {
  if (last >= GAP_MS && last >= Math.min(LASTING_MS, total / 2))
    return { option: 2, measured: `${seconds(last)}, and counting` };
  if (longest >= (cause ? GAP_MS : STALL_MS)) return { option: 1, measured: seconds(longest) };
  return { option: 0, measured: `never for longer than ${seconds(longest)}` };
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

  /** Stops trying. @returns the times without a success since `from` (epoch ms) */
  end(from: number): Gaps {
    this.#isOver = true;
    return gapsSince(from, this.#successes);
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
