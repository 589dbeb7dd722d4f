import type { CheckContext } from '../../../src/verify/authoring.ts';
import { stageCheck } from '../../shared/stages.ts';
import { type Grant, inParallel, Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';

/** More than a table of 1,000 or 1,024 entries holds. */
const TASKS = 1_050;
const AT_ONCE = 50;
const DEFAULT_LIMIT = 1_000;
/** How many of the newest leases run out. */
const SILENT = 5;
/** No lease and no pause ends until dsc skips time, ms. */
const LEASE_MS = 600_000;
const PAUSE_MS = 3_600_000;
/** The contract's 200 ms to notice that a lease has run out, and time for the disk. */
const NOTICE_MS = 1_000;
const settings = {
  ...longTimeouts,
  LEASE_MS: `${LEASE_MS}`,
  BACKOFF_BASE_MS: `${PAUSE_MS}`,
  BACKOFF_MAX_MS: `${PAUSE_MS}`,
};
const LATER = `${TASKS} tasks later`;

export const check = stageCheck({
  id: 'long-history',
  property: 'After more than a thousand tasks, the broker still knows the oldest ones',
  hints: [
    'This worked while the broker had only a few tasks. Does anything in your code have a size limit, or look at only some of the tasks?',
    'A request can be repeated at any time, so keep every task and its number of leases. Only GET /tasks has a limit.',
  ],
  canRun: 'virtual-only',
  services: ['broker'],
  settings: { ...settings, MAX_RETRIES: '0' },
  async run(context: CheckContext) {
    const queue = new Queue(context, settings);
    const dead = await queue.leaseNew('a dead letter');
    await queue.fail(dead, 'no eggs');
    await context.faults.restart('broker', { settings });
    const done = await queue.leaseNew('completed');
    await queue.complete(done, 'hot');
    const paused = await queue.leaseNew('in its pause');
    await queue.fail(paused, 'no eggs');
    const held = await queue.leaseNew('takes long');
    const oldest = await queue.leaseNew('its worker is silent');

    const backlog = await leaseBacklog(context, queue);
    const working = backlog.slice(0, -SILENT);
    const silent = [oldest, ...backlog.slice(-SILENT)];
    await expectOnlySilentExpire(context, queue, [held, ...working], silent);
    await inParallel(working, AT_ONCE, async (grant) =>
      context.expectStatus(await queue.complete(grant), 200, `completing ${grant.task.id} under its lease`),
    );
    context.expectStatus(await queue.complete(held), 200, `completing ${held.task.id}, ${LATER},`);
    await expectRemembered(context, queue, done);
    context.virtual?.skip(PAUSE_MS);
    await expectBack(context, queue, [paused, ...silent]);

    await context.faults.restart('broker', { settings });
    await expectRemembered(context, queue, done);
    const path = `/task/${dead.task.id}/retry`;
    context.expectStatus(await queue.broker.call('POST', path), 200, `POST ${path}, ${LATER},`);
    await expectBack(context, queue, [dead]);
    const stats = { pending: 0, processing: 0, completed: TASKS + 5, failed: 0 };
    context.expectEqual(await queue.stats(), stats, 'GET /stats in the end');
  },
});

/** All tasks are pending at once, and then processing. Returns their leases, oldest first. */
async function leaseBacklog(context: CheckContext, queue: Queue): Promise<Grant[]> {
  const oldest = await queue.add('the first of many');
  const others = Array.from({ length: TASKS - 1 }, (_, n) => n);
  await inParallel(others, AT_ONCE, async (n) => void (await queue.add(n)));
  const { body } = await queue.broker.call('GET', '/tasks?status=pending');
  context.expectEqual(body?.length, DEFAULT_LIMIT, `how many of ${TASKS} tasks GET /tasks lists by default`);
  const grants = [await queue.expectLease('w2', `${TASKS} are waiting`)];
  context.expectEqual(grants[0]!.task.id, oldest.id, `the task that's given out first, of ${TASKS},`);
  await inParallel(others, AT_ONCE, async () => {
    grants.push(await queue.expectLease('w2', 'the backlog has more'));
  });
  return grants;
}

/** A few leases run out at once, among many that are extended. A single read has to show them all. */
async function expectOnlySilentExpire(
  context: CheckContext,
  queue: Queue,
  working: Grant[],
  silent: Grant[],
): Promise<void> {
  context.virtual?.skip(LEASE_MS / 2);
  await inParallel(working, AT_ONCE, async (grant) =>
    context.expectStatus(await queue.extend(grant), 200, `extending ${grant.leaseId} before it runs out`),
  );
  context.virtual?.skip(LEASE_MS / 2);
  await context.elapse(NOTICE_MS);
  const pending = (await queue.tasks('pending')).map(({ id }) => id);
  for (const { task, step } of silent)
    context.expect(pending.includes(task.id), {
      expected: `${task.id} is pending again: its lease is one of ${silent.length} that ran out, while ${working.length} others were extended`,
      seen: `${NOTICE_MS} ms later, GET /tasks?status=pending doesn't list it`,
      impact: `the lease of ${task.id} has run out, but the task isn't pending again`,
      shownBy: [step, queue.lastList(`without ${task.id}`)],
      about: { values: [task.id] },
      hints: [
        'A single lease runs out as it should. Does your code look at every lease, and go on after the first one that has run out?',
        'Each time you look for leases that have run out, end all of them, however many others there are.',
      ],
    });
}

async function expectRemembered(context: CheckContext, queue: Queue, done: Grant): Promise<void> {
  const { id, payload } = done.task;
  const post = (data: unknown) => queue.broker.call('POST', '/task', { id, data });
  context.expectStatus(await post(payload), 200, `POST /task of ${id} again, ${LATER},`, {
    status: 201,
    impact: `${id} is completed, but the broker accepts it again as a new task`,
  });
  context.expectStatus(await post('cake'), 409, `POST /task of ${id} with other data, ${LATER},`);
  context.expectStatus(await queue.complete(done, 'hot'), 200, `completing ${id} again, ${LATER},`);
  context.expectEqual((await queue.task(id)).result, 'hot', `the result of ${id}, ${LATER},`);
}

/** `Queue` checks that each new lease has a higher number than the old one. */
async function expectBack(context: CheckContext, queue: Queue, old: Grant[]): Promise<void> {
  const ids = old.map(({ task }) => task.id);
  for (const _ of ids) {
    const grant = await queue.expectLease('w3', `it's time to try ${ids.join(' and ')} again`);
    context.expectStatus(await queue.complete(grant), 200, `completing ${grant.task.id}, ${LATER},`);
  }
}
