import { type Check, type CheckContext, type Hints, withHints } from '../../../src/verify/authoring.ts';
import { expectExpiriesKept, letLeasesRunOut } from '../expiry.ts';
import { type Grant, Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';

/** A pause after a failure outlasts the check. */
const settings = { ...longTimeouts, BACKOFF_BASE_MS: '600000', BACKOFF_MAX_MS: '600000' } as const;

const CHANGE_IS_SAVED: Hints = [
  'The broker confirmed this report before it died. Was the change on disk by then, and is it read back at startup?',
  'Both complete and fail have to record the changed task, and wait for sync before they return.',
];

const NOT_AVAILABLE: Hints = [
  'Only a task that was processing becomes available in a restart. What does the new process know about the others?',
  "A task's availableAt has to be on disk, too, and a restart must leave it alone during a pause.",
];

export const check: Check = {
  id: 'crash-recovery',
  property:
    'After a crash of the broker, completed tasks stay completed, and running ones are given out again without counting as failed',
  hints: [
    'The broker was dead. Which of its leases can it still trust, and which numbers can it use again?',
    'What has to be on disk before complete responds, and before lease does? Look at where changed and sync are called.',
    "Write a record for each lease, with its number. After you've read all `records`, make the tasks that were processing pending again.",
  ],
  chapter: 'fundamentals/03-queue-system.md#after-a-crash',
  services: ['broker'],
  settings,
  async run(context: CheckContext) {
    const queue = new Queue(context, settings);
    const done = await queue.add('done');
    const doing = await queue.expectLease('w1', `${done.id} is waiting`);
    const failed = await queue.add('failed once');
    await queue.fail(await queue.expectLease('w1', `${failed.id} is waiting`), 'first try');
    const running = await queue.add('running');
    const before = await queue.expectLease('w1', `${running.id} is waiting`);
    context.expectStatus(await queue.complete(doing, 'well done'), 200, `completing ${done.id}`);
    // The broker gets no request between that response and its death.
    await crash(context, queue);
    await withHints(CHANGE_IS_SAVED, () => expectReportsKept(context, queue, done.id, failed.id));
    const repeated = await queue.complete(doing, 'well done');
    context.expect(repeated.status === 200, {
      expected: `the same complete of ${done.id} gets a 200 again, even after a restart`,
      seen: `it got a ${repeated.status}`,
      hints: [
        'The crash might have swallowed the first response. How does the new process recognize the report that it has already accepted?',
        'Which lease completed the task has to be on disk, too.',
      ],
    });
    await expectLeaseRevoked(context, queue, before);
    const second = await leaseAgain(context, queue, before);
    await crash(context, queue);
    const third = await leaseAgain(context, queue, second);
    await refused(queue, second);
    context.expectEqual(
      (await queue.task(running.id)).retries,
      0,
      `the retries of ${running.id} after two crashes of the broker`,
    );
    context.expectStatus(await queue.complete(third), 200, `completing ${running.id} under its newest lease`);
    const early = await queue.lease('w3');
    context.expect(early === undefined, {
      expected: `${failed.id} has failed and waits for at least five minutes, even if the broker restarts`,
      seen: `w3 got ${early?.task.id}`,
      about: { values: [failed.id] },
      hints: NOT_AVAILABLE,
    });
    await crashAfterExpiry(context, queue);
    context.fact(
      `${running.id} was given out with the lease numbers ${[before, second, third].map(({ number }) => number).join(', ')}; retries 0`,
    );
  },
};

async function crash(context: CheckContext, queue: Queue): Promise<void> {
  await context.faults.restart('broker');
  queue.voidLeases();
}

async function expectReportsKept(
  context: CheckContext,
  queue: Queue,
  done: string,
  failed: string,
): Promise<void> {
  const kept = await queue.task(done);
  context.expectEqual(
    [kept.status, kept.result],
    ['completed', 'well done'],
    `${done}, completed before the crash,`,
    { about: { values: [done] }, shownBy: [queue.lastRead] },
  );
  context.expectEqual(
    (await queue.task(failed)).retries,
    1,
    `the retries of ${failed}, which had failed once before,`,
  );
}

async function crashAfterExpiry(context: CheckContext, queue: Queue): Promise<void> {
  // On a busy machine, the first lease could run out before the last one is granted.
  const ids = await letLeasesRunOut(context, context.virtual ? 3 : 1);
  // This request makes the broker sync. A later stage is about reads that have to do that.
  await queue.add('posted after the expiry');
  await expectExpiriesKept(context, ids, [
    'A lease that runs out changes its task, although no request asked for that. When does that change reach the disk?',
    'Record each expiry like any other failed delivery, even if several leases run out at once.',
  ]);
}

async function expectLeaseRevoked(context: CheckContext, queue: Queue, old: Grant): Promise<void> {
  const { id } = old.task;
  const { status, retries } = await queue.task(id);
  context.expectEqual(
    { status, retries },
    { status: 'pending', retries: 0 },
    `${id}, whose lease was running when the broker died,`,
    { shownBy: [queue.lastRead] },
  );
  await refused(queue, old);
}

async function refused(queue: Queue, old: Grant): Promise<void> {
  for (const [doing, report] of [
    ['completing', () => queue.complete(old, 'late')],
    ['failing', () => queue.fail(old, 'late')],
    ['extending', () => queue.extend(old)],
  ] as const) {
    const what = `${doing} ${old.task.id} under ${old.leaseId}, a lease from before the crash`;
    await queue.expectUnchanged(old.task.id, what, async () => queue.expectLeaseLost(await report(), what));
  }
}

/** `Queue` checks that the new lease has a higher number than the old one. */
async function leaseAgain(context: CheckContext, queue: Queue, { task }: Grant): Promise<Grant> {
  const grant = await queue.expectLease('w2', `${task.id} is given out again after the restart`);
  context.expect(grant.task.id === task.id, {
    expected: `w2 gets ${task.id}, because the other tasks are completed, or still in the pause after a failure`,
    seen: `it got ${grant.task.id}`,
    shownBy: [grant.step],
    about: { values: [task.id, grant.task.id] },
    hints: NOT_AVAILABLE,
  });
  return grant;
}
