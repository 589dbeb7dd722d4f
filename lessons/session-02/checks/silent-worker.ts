import {
  type Check,
  type CheckContext,
  type Hints,
  responseOf,
  withHints,
} from '../../../src/verify/authoring.ts';
import { CLOCK_GRAIN_MS, type Grant, Queue } from '../queue.ts';
import { expiring } from '../settings.ts';

const LEASE_MS = Number(expiring.LEASE_MS);
const SILENT = 3;

const COUNTS_AS_FAILURE: Hints = [
  'A lease that runs out is a failed delivery. What does that change in its task, and how often?',
  'It adds 1 to retries and sets the error, once for each lease.',
];

const NO_PAUSE: Hints = [
  'These tasks are pending again. From when on can a worker get them?',
  'Unlike a reported failure, an expiry is followed by no pause.',
];

const LEASE_IS_OVER: Hints = [
  'This lease has run out. Does the broker still take it for the current one?',
  'A report counts only while its task is processing under that very lease.',
];

export const check: Check = {
  id: 'silent-worker',
  property: 'If a worker goes silent, another one gets its task, and its own late report is refused',
  hints: [
    'A worker took a task and was never heard from again. How does the broker find out, and when?',
    'Look at expireLeases: every entry of expiredEntries counts as a failed delivery and becomes pending right away, without a pause.',
    'Start a timer with each lease, or look for expired leases every few milliseconds. Even a read has to show the change.',
  ],
  chapter: 'fundamentals/03-queue-system.md#when-the-timer-rings',
  services: ['broker'],
  settings: expiring,
  async run(context: CheckContext) {
    const queue = new Queue(context, expiring);
    const tasks = [];
    for (let n = 0; n < SILENT; n++) tasks.push(await queue.add(n));
    const ids = tasks.map(({ id }) => id);
    const silent = await Promise.all(
      ids.map((_, n) => queue.expectLease(`w${n + 1}`, `${ids.join(', ')} are waiting`)),
    );
    const younger = await queue.add('posted while the others were in progress');
    const inTime =
      performance.now() < Math.min(...silent.map(({ askedAt }) => askedAt)) + LEASE_MS - CLOCK_GRAIN_MS;
    for (const id of ids) await takenBack(context, queue, id);
    const first = await queue.expectLease('w4', 'four are waiting');
    // This task was posted last, but it has been ready for longer than the ones that came back.
    context.expect(!inTime || first.task.id === younger.id, {
      expected: `${younger.id}, ready before any lease ran out, is given out before the tasks that came back later`,
      seen: `${first.task.id} was given out first`,
      shownBy: [first.step],
      about: { values: [younger.id, first.task.id] },
      hints: [
        'One task arrived last, but it has been available the longest. Which order does the broker go by?',
        'A task whose lease runs out gets a new availableAt, and lease picks the earliest one.',
      ],
    });
    await queue.complete(first);
    for (const grant of silent) await expectReportsRefused(context, queue, grant);
    await withHints(NO_PAUSE, () => queue.finish(first.task.id === younger.id ? ids : [...ids, younger.id]));
    for (const grant of silent) await expectReportsRefused(context, queue, grant);
    await expectCountedLater(context, queue);
    context.fact(
      `${SILENT} tasks of silent workers were taken back after ${LEASE_MS} ms, and others did them`,
    );
  },
};

/** While the broker is paused, a lease runs out. That counts as a failed delivery, too, however late it is noticed. */
async function expectCountedLater(context: CheckContext, queue: Queue): Promise<void> {
  const { id } = await queue.add('in progress while the broker is paused');
  await queue.expectLease('w1', `${id} is waiting`);
  await context.faults.pause('broker');
  await context.elapse(3 * LEASE_MS);
  await context.faults.resume('broker');
  await takenBack(context, queue, id);
  await queue.finish([id]);
}

async function takenBack(context: CheckContext, queue: Queue, id: string): Promise<void> {
  let seen = '';
  const task = await context.eventually(
    `${id} is pending again when its lease of ${LEASE_MS} ms has run out`,
    async () => {
      const now = await queue.task(id);
      seen = `it is still ${now.status}`;
      return now.status === 'pending' && now;
    },
    {
      withinMs: 3_000,
      seen: () => seen,
      impact: `${id} still isn't pending again, although its lease of ${LEASE_MS} ms has run out`,
      shownBy: () => [queue.lastRead],
    },
  );
  await withHints(COUNTS_AS_FAILURE, () =>
    context.expectEqual(task.retries, 1, `the retries of ${id} after one lease ran out`, {
      shownBy: [queue.lastRead],
    }),
  );
  context.expect(typeof task.error === 'string' && task.error !== '', {
    expected: `the "error" of ${id} says that its lease ran out`,
    seen: `it's ${JSON.stringify(task.error) ?? 'missing'}`,
    shownBy: [
      responseOf(
        context.lastRequest('broker', `GET /task/${id}`),
        `error ${JSON.stringify(task.error) ?? 'missing'}`,
      ),
    ],
    hints: COUNTS_AS_FAILURE,
  });
}

async function expectReportsRefused(
  context: CheckContext,
  queue: Queue,
  { task, leaseId }: Grant,
): Promise<void> {
  for (const action of ['complete', 'fail', 'extend']) {
    const body = { leaseId, result: 'late', error: 'late' };
    const what = `POST /task/${task.id}/${action} under the lease ${leaseId}, which ran out,`;
    const response = await queue.broker.call('POST', `/task/${task.id}/${action}`, body);
    await withHints(LEASE_IS_OVER, () => queue.expectLeaseLost(response, what));
  }
  const { result, error } = await queue.task(task.id);
  context.expect(result !== 'late' && error !== 'late', {
    expected: `a late report from its former worker leaves ${task.id} as it was`,
    seen: `its result is ${JSON.stringify(result)} and its error is ${JSON.stringify(error)}`,
    hints: LEASE_IS_OVER,
  });
}
