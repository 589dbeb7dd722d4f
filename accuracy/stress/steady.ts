/** Under steady load, an operation costs no more at the end than at the beginning, and the leader stays. */
import type { CheckContext } from '../../src/verify/check.ts';
import type { Attack } from './attack.ts';
import { type Client, SYSTEMS } from './systems.ts';
import { type Traffic, trafficDuring } from './traffic.ts';

const PERIODS = 4;
const WRITES_IN_PERIOD = 40;
const PAUSE_MS = 25;
const MAX_GROWTH = 1.5;
/** Leaves room for timers that fire more often in one period than in another. */
const SLACK: Traffic = { messages: 4, bytes: 4_000 };

const CONDITIONS: Record<string, (context: CheckContext, client: Client) => Promise<void>> = {
  'on a healthy network': async () => {},
  'on a slow link': (context) => context.faults.delay(20),
  'with one node down': (context, { spare }) => context.faults.kill(spare),
};

export const STEADY: Attack[] = SYSTEMS.flatMap((system) =>
  Object.entries(CONDITIONS).map(([condition, bringAbout]) => ({
    system,
    name: `steady load ${condition}`,
    async run(context: CheckContext) {
      const client = await system.connect(context);
      await bringAbout(context, client);
      const periods = await applyLoad(context, client);
      for (const unit of ['messages', 'bytes'] as const) {
        const counts = periods.map((traffic) => traffic[unit]);
        const seen = `${unit} in each period: ${counts.join(', ')}`;
        context.expect(counts.at(-1)! <= MAX_GROWTH * counts[0]! + SLACK[unit], {
          expected: `no growth in ${unit}`,
          seen,
        });
        context.fact(seen);
      }
      await client.expectSameLeader?.();
    },
  })),
);

/** Never waits for a response, because a break would let the nodes recover. */
async function applyLoad(context: CheckContext, client: Client): Promise<Traffic[]> {
  const operations: Promise<PromiseSettledResult<void>[]>[] = [];
  const onePeriod = async () => {
    for (let n = 0; n < WRITES_IN_PERIOD; n++) {
      const key = context.unique('key');
      operations.push(Promise.allSettled([client.write(key, 'x'.repeat(500)), client.read(key)]));
      await context.elapse(PAUSE_MS);
    }
  };
  const periods: Traffic[] = [];
  while (periods.length < PERIODS) periods.push(await trafficDuring(onePeriod));
  const failed = (await Promise.all(operations)).flat().find((result) => result.status === 'rejected');
  if (failed) throw failed.reason;
  return periods;
}
