import { type CheckContext, CLIENT, lookAt } from '../../src/verify/authoring.ts';

/** Clients that send one request after another until they are stopped. */
export interface RunningClients {
  /** Resolves when this many more requests have succeeded. */
  more(count: number): Promise<void>;
  stop(): Promise<void>;
}

/**
 * The pause after a request that didn't succeed starts at the first value and doubles up to the second, ms.
 * Asking more often
 * during an outage only makes learners wait for hundreds of refusals.
 */
const BACKOFF_MS = [20, 160] as const;

/**
 * Starts clients. If one of them finds a broken property, all of them stop, and `more` and `stop` throw the error.
 *
 * @param what names the successes: "writes are acknowledged"
 * @param request sends a client's n-th request, and returns whether it succeeded; both numbers start at 1
 * @param pauseMs the shortest pause between two requests of a client
 */
export function startClients(
  context: CheckContext,
  clients: number,
  what: string,
  request: (client: number, n: number) => Promise<boolean>,
  pauseMs = 0,
): RunningClients {
  let succeeded = 0;
  let stopped = false;
  /**
   * By number of successes: the function to call once there are that many. It wakes up a caller of `more`
   * without delay.
   */
  const waiting = new Map<number, () => void>();
  async function run(client: number): Promise<void> {
    if (client > 1 && context.leavesOut(`client ${client}`)) return;
    const [first, longest] = BACKOFF_MS;
    let failures = 0;
    for (let n = 1; !stopped; n++) {
      const ok = await request(client, n);
      if (ok) waiting.get(++succeeded)?.();
      failures = ok ? 0 : failures + 1;
      const pause = Math.max(pauseMs, ok ? 0 : Math.min(first * 2 ** (failures - 1), longest));
      if (!stopped && pause > 0) await context.elapse(pause);
    }
  }
  const running = Promise.all(Array.from({ length: clients }, (_, n) => run(n + 1)));
  running.catch(() => {
    stopped = true;
  });
  return {
    async more(count) {
      const goal = succeeded + count;
      const reached = new Promise<void>((resolve) => waiting.set(goal, resolve));
      const done = () => succeeded - goal + count;
      const inTime = context.eventually(`${count} more ${what}`, () => succeeded >= goal, {
        seen: () => `${done()} of ${count}`,
        impact: () => `${done() > 0 ? `only ${done()}` : 'none'} of the next ${count} ${what}`,
        shownBy: () => [lookAt(CLIENT, `gives up: ${done()} of ${count} ${what}`)],
      });
      await Promise.race([reached, inTime, running.then(() => inTime)]);
    },
    async stop() {
      stopped = true;
      await running;
    },
  };
}
