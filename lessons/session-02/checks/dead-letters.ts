import { type Check, type CheckContext, type Hints, withHints } from '../../../src/verify/authoring.ts';
import { CLOCK_GRAIN_MS, Queue } from '../queue.ts';
import { longTimeouts, poisoned } from '../settings.ts';

const MAX_RETRIES = Number(poisoned.MAX_RETRIES);
/** The first pause is short, and the fourth one would take at least four times as long. */
const patient = { ...longTimeouts, BACKOFF_MAX_MS: '60000' } as const;
/** A pause may always be this much too long, on any machine, ms. */
const ALWAYS_ALLOWED_MS = 1_500;

const SET_ASIDE_ON_DISK: Hints = [
  'This task was a dead letter before the restart. Did its last failure reach the disk, and what does the new process make of it?',
  'Record the task after you set it aside, whether its worker reported the failure or its lease ran out.',
];

const STARTS_OVER: Hints = [
  'A task that was retried by hand starts over. Does anything from its earlier deliveries still count?',
  "Its place in line depends on when it was retried. Its pauses and its limit depend on retries, which is 0 again, and not on its lease's number.",
];

const ONLY_DEAD_LETTERS: Hints = [
  'Which tasks can be retried by hand, and what does that change in them?',
  "A retry looks up the task, and refuses it unless it's failed. Only then does it reset the status and retries.",
];

export const check: Check = {
  id: 'dead-letters',
  property:
    'A task that never succeeds is set aside after its last retry, whether its worker reports the failure or dies',
  hints: [
    'One task kills every worker that touches it. What keeps it from going around forever?',
    'Look at fail and expireLeases: both increment retries, and both set the task aside once it has failed more than maxRetries times.',
    'A delivery can fail in two ways: in `fail`, and when its lease runs out. Let both go through the same code.',
  ],
  chapter: 'fundamentals/03-queue-system.md#dead-letters',
  services: ['broker'],
  settings: poisoned,
  async run(context: CheckContext) {
    const queue = new Queue(context, poisoned);
    // Only one task is in the queue at a time, so that every lease is for that task.
    const killer = await queue.add({ op: 'kills its worker' });
    await deliverUntilFailed(context, queue, killer.id, false);
    const fails = await queue.add({ op: 'fail', times: 99 });
    await deliverUntilFailed(context, queue, fails.id, true);
    // That failure was the last request before the crash. From here on, leases don't have to run out.
    await context.faults.restart('broker', { settings: patient });
    queue.voidLeases();
    const ids = [killer.id, fails.id];
    await withHints(SET_ASIDE_ON_DISK, () => expectStillFailed(context, queue, ids));
    await withHints(STARTS_OVER, () => startsOver(context, queue, fails.id));
    await withHints(ONLY_DEAD_LETTERS, () => revive(context, queue, ids));
    context.fact(
      `set aside after ${MAX_RETRIES + 1} deliveries each (MAX_RETRIES is ${MAX_RETRIES}), retried by hand, and completed`,
    );
  },
};

/** Takes the task again and again, and either reports a failure or stays silent. */
async function deliverUntilFailed(
  context: CheckContext,
  queue: Queue,
  id: string,
  says: boolean,
): Promise<void> {
  const rows: string[] = [];
  for (;;) {
    const grant = await queue.lease(`w${rows.length + 1}`, 100);
    if (grant) {
      rows.push(`delivery ${rows.length + 1}: lease ${grant.leaseId}, retries ${grant.task.retries}`);
      context.expect(rows.length <= MAX_RETRIES + 1, {
        expected: `${id} is given out ${MAX_RETRIES + 1} times, and then its status is "failed" (MAX_RETRIES is ${MAX_RETRIES})`,
        seen: `it was given out again, in delivery ${rows.length}`,
        impact: `${id} has failed ${MAX_RETRIES + 1} times, and is given out again, although MAX_RETRIES is ${MAX_RETRIES}`,
        shownBy: [grant.step],
        about: { values: [id] },
        evidence: rows,
      });
      const response = says ? await queue.fail(grant, 'as always') : undefined;
      // No request follows the last report, so nothing else makes the broker write it to disk.
      if (response?.status === 200 && rows.length > MAX_RETRIES) return;
    }
    const { status } = await queue.task(id);
    if (status === 'failed') break;
    if (!grant) await expectAlive(context, queue, id);
  }
  context.expect(rows.length === MAX_RETRIES + 1, {
    expected: `${id} is given out ${MAX_RETRIES + 1} times before its status is "failed" (MAX_RETRIES is ${MAX_RETRIES})`,
    seen: `it was given out only ${rows.length} times`,
    shownBy: [queue.lastRead],
    about: { values: [id] },
    evidence: rows,
  });
}

/** The task must come back or be set aside, rather than stay with a silent worker forever. */
async function expectAlive(context: CheckContext, queue: Queue, id: string): Promise<void> {
  await context.eventually(
    `${id} comes back from its silent worker or is set aside`,
    async () => (await queue.task(id)).status !== 'processing',
    { withinMs: 3_000, about: { values: [id] }, shownBy: () => [queue.lastRead] },
  );
}

async function expectStillFailed(context: CheckContext, queue: Queue, ids: string[]): Promise<void> {
  for (const id of ids) {
    const { status } = await queue.task(id);
    context.expectEqual(
      status,
      'failed',
      `the status of ${id} after ${MAX_RETRIES + 1} failed deliveries and a restart`,
      { shownBy: [queue.lastRead] },
    );
  }
  const failed = (await queue.tasks('failed')).filter(({ id }) => ids.includes(id));
  context.expectEqual(
    failed.length,
    ids.length,
    'the number of our two failed tasks in GET /tasks?status=failed',
  );
  for (const { id, retries } of failed) context.expectEqual(retries, MAX_RETRIES + 1, `the retries of ${id}`);
  const none = await queue.lease('w9', 50);
  context.expect(none === undefined, {
    expected: "a failed task isn't given out",
    seen: `w9 got ${none?.leaseId}`,
    shownBy: [queue.lastLease],
  });
}

/** A retried task begins like a new one. In the end, it's a dead letter again. */
async function startsOver(context: CheckContext, queue: Queue, id: string): Promise<void> {
  const about = { values: [id] };
  const ahead = await queue.add('is available before the retry');
  await context.elapse(2 * CLOCK_GRAIN_MS);
  context.expectStatus(await queue.broker.call('POST', `/task/${id}/retry`), 200, `POST /task/${id}/retry`);
  const first = await queue.expectLease('w1', `${ahead.id} and ${id} are waiting`);
  context.expect(first.task.id === ahead.id, {
    expected: `${ahead.id} is given out first, because it was available before ${id} was retried`,
    seen: `${first.task.id} was given out first`,
    shownBy: [first.step],
    about,
  });
  await queue.complete(first);
  await queue.fail(await queue.expectLease('w1', `${id} was retried`), 'once more');
  const pauseMs = Number(patient.BACKOFF_BASE_MS);
  const second = await queue.lease('w2', Math.round(pauseMs + ALWAYS_ALLOWED_MS + context.slackMs));
  const { status, retries } = await queue.task(id);
  context.expect(second !== undefined, {
    expected: `after its retry by hand, ${id} fails once, and is given out again within ${pauseMs} ms (BACKOFF_BASE_MS)`,
    seen: `w2 got a 204, and the task is ${status} with retries ${retries}`,
    about,
    shownBy: [queue.lastLease],
  });
  await expectLowerLimit(context, queue, id);
}

/** The task has failed once, and a worker holds it. */
async function expectLowerLimit(context: CheckContext, queue: Queue, id: string): Promise<void> {
  await context.faults.restart('broker', { settings: { ...patient, MAX_RETRIES: '0' } });
  queue.voidLeases();
  await queue.fail(await queue.expectLease('w1', `the restart has voided the lease of ${id}`), 'yet again');
  const { status, retries } = await queue.task(id);
  context.expect(status === 'failed', {
    expected: `${id} is failed, because MAX_RETRIES is 0 since the restart`,
    seen: `it's ${status} with retries ${retries}`,
    shownBy: [queue.lastRead],
    about: { values: [id] },
    hints: [
      'The limit was lowered, so this task was already past it. How does your code compare retries with the limit?',
      'Any failure that leaves retries above the current MAX_RETRIES makes a dead letter.',
    ],
  });
}

async function revive(context: CheckContext, queue: Queue, ids: string[]): Promise<void> {
  const retry = (id: string) => queue.broker.call('POST', `/task/${id}/retry`);
  for (const id of ids) {
    context.expectStatus(await retry(id), 200, `POST /task/${id}/retry`);
    const { status, retries } = await queue.task(id);
    context.expectEqual(
      { status, retries },
      { status: 'pending', retries: 0 },
      `${id} after the retry by hand`,
      { shownBy: [queue.lastRead] },
    );
  }
  await queue.finish(ids);
  for (const id of ids) {
    const what = `POST /task/${id}/retry, now that it's completed,`;
    const response = await retry(id);
    context.expectStatus(response, 409, what, {
      status: 200,
      impact: `${id} is completed, but the broker accepts a retry of it`,
    });
    context.expectEqual(response.body?.error, 'not_failed', `the error of ${what}`);
  }
  context.expectStatus(await retry('unknown'), 404, 'POST /task/unknown/retry');
}
