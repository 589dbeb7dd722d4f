import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { bypassesProxy, completion, type Delivery, deliveries } from '../deliveries.ts';
import { inParallel, Queue } from '../queue.ts';
import { everyone, working } from '../settings.ts';

const TASKS = 30;

export const check: Check = {
  id: 'work-is-shared',
  property: 'Several workers share the tasks and work at the same time until the queue is empty',
  hints: [
    'The whole system is running now. If a task is unfinished, where is it stuck: is it pending, or processing?',
    "dsc logs --verbose shows what each worker does, and GET /tasks shows each task's retries and error. The code of the workers is provided. It needs your lease, complete, and fail.",
    "`dsc logs --verbose` shows what each worker does, and `GET /tasks` shows each task's retries and error. A task whose retries keep growing is losing its leases.",
  ],
  chapter: 'fundamentals/03-queue-system.md#workers',
  services: everyone,
  settings: working,
  timeLimits: ['LEASE_MS'],
  async run(context: CheckContext) {
    const queue = new Queue(context, working);
    const quick = Array.from({ length: TASKS }, () => context.unique('quick'));
    const sleepers = Array.from({ length: 6 }, () => context.unique('sleep'));
    const [failing, long] = [context.unique('fails-twice'), context.unique('long')];
    // Longer than a lease, so only a worker that extends its lease can complete it.
    await queue.add({ op: 'sleep', ms: Number(context.settings.LEASE_MS) * 1.6 }, long);
    await queue.add({ op: 'fail', times: 2 }, failing);
    await inParallel(sleepers, 3, async (id) => void (await queue.add({ op: 'sleep', ms: 100 }, id)));
    await inParallel(quick, 4, async (id) => void (await queue.add({ hello: id }, id)));
    const ids = [...quick, ...sleepers, failing, long];
    const done = await queue.expectCompleted(`${ids.length} tasks are completed`, ids, async (open) => {
      if (open.some(({ retries }) => retries >= 3)) await someoneExtends(context);
    });
    for (const id of quick) {
      context.expectEqual(
        done.get(id)?.result,
        { hello: id },
        `the result of ${id}, which should return its payload,`,
        { about: { values: [id] } },
      );
    }
    const { retries } = done.get(failing)!;
    context.expect(retries >= 2, {
      expected: `${failing}, which fails twice, has at least 2 retries in the end`,
      seen: `it has ${retries}`,
      about: { values: [failing] },
    });
    const all = await deliveries(context);
    if (all.length === 0) bypassesProxy(context, context.services.slice(1, -1));
    await overlap(context, queue);
    await runsEmpty(context, queue);
    const workers = new Set(all.map(({ worker }) => worker));
    context.fact(
      `${[...workers].sort().join(', ')} did ${done.size} tasks, ${failing} after ${retries} retries; pending 0, processing 0`,
    );
  },
};

/**
 * If a worker's timer is late, it extends its lease late. But if no worker ever extends one, the code for
 * that is missing.
 */
async function someoneExtends(context: CheckContext): Promise<void> {
  const leaseMs = Number(context.settings.LEASE_MS);
  const late = (await deliveries(context)).filter(({ reports, givenAt }) =>
    reports.some(({ action, sentAt }) => action === 'complete' && sentAt > givenAt + leaseMs * 1.5),
  );
  const extended = late.some(({ reports }) => reports.some(({ action }) => action === 'extend'));
  context.expect(late.length < 3 || extended, () => ({
    expected: `a worker extends its lease of ${leaseMs} ms while it works on a task that takes longer`,
    seen: `${late.length} times, a worker reported such a task too late, and no worker ever sent an extend`,
    evidence: late.map(({ worker, leaseId }) => `${worker} held ${leaseId} and never extended it`),
    hints: [
      'The task takes longer than its lease. How does the broker know that the worker is still busy with it?',
      'Look at the worker: while it works on a task, it has to send an extend several times per lease.',
    ],
  }));
}

/** Waits until two workers are working at the same time. */
async function overlap(context: CheckContext, queue: Queue): Promise<void> {
  await context.eventually(
    'two workers are working at the same time while several 100 ms tasks are waiting',
    async () => {
      const spans = (await deliveries(context)).flatMap(span);
      const both = spans.some((one) =>
        spans.some((two) => one.worker < two.worker && one.from < two.to && two.from < one.to),
      );
      if (!both) for (let n = 0; n < 4; n++) await queue.add({ op: 'sleep', ms: 100 });
      return both;
    },
  );
}

function span(delivery: Delivery): { worker: string; from: number; to: number }[] {
  const done = completion([delivery], delivery.id)?.reports.find(({ action }) => action === 'complete');
  return done ? [{ worker: delivery.worker, from: delivery.givenAt, to: done.sentAt }] : [];
}

async function runsEmpty(context: CheckContext, queue: Queue): Promise<void> {
  let stats = await queue.stats();
  await context.eventually(
    'GET /stats shows pending 0 and processing 0',
    async () => {
      stats = await queue.stats();
      return stats.pending === 0 && stats.processing === 0;
    },
    { seen: () => `pending ${stats.pending}, processing ${stats.processing}` },
  );
}
