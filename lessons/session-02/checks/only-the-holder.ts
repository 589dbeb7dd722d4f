import { type Check, type CheckContext, type Hints, withHints } from '../../../src/verify/authoring.ts';
import { type Grant, Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';

const UNKNOWN_TASK: Hints = [
  "This report is about a task that doesn't exist. What does your code check before it compares leases?",
  'Each of the three reports has to look up its task first.',
];

const FAIL_ENDS_LEASE: Hints = [
  'The worker has reported a failure. Who holds the task now?',
  'Having the latest lease is not enough: the task also has to be processing.',
];

export const check: Check = {
  id: 'only-the-holder',
  property: 'Only the worker that holds the lease can complete a task, and reporting it twice does no harm',
  hints: [
    'Who gets to say that a task is done? And what if the response to its report gets lost?',
    'Look at complete: requireLease compares the lease, and completedBy remembers which lease completed the task.',
    "Keep each task's latest `leaseId`, even after it's completed. All three reports compare theirs with it before they change anything.",
  ],
  chapter: 'fundamentals/03-queue-system.md#fencing-tokens',
  services: ['broker'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const queue = new Queue(context, longTimeouts);
    const tasks = [await queue.add({ n: 1 }), await queue.add({ n: 2 }), await queue.add({ n: 3 })];
    const grant = await queue.expectLease('w1', 'three are waiting');
    const foreign = await queue.expectLease('w2', 'two are waiting');
    // Another check says which tasks have to come first.
    const waiting = tasks.find(({ id }) => ![grant.task.id, foreign.task.id].includes(id))!;
    await refusesOthers(queue, grant, foreign);
    await refusesUnleased(queue, { ...grant, task: waiting, leaseId: `${waiting.id}:1`, number: 1 });
    await completesOnce(context, queue, grant);
    await withHints(UNKNOWN_TASK, () => refusesUnknown(context, queue, grant));
    context.expectStatus(
      await queue.complete(foreign),
      200,
      `completing ${foreign.task.id} without a result`,
    );
    await withHints(FAIL_ENDS_LEASE, () => refusesAfterFail(queue, waiting.id));
  },
};

async function refusesOthers(queue: Queue, grant: Grant, foreign: Grant): Promise<void> {
  const { id } = grant.task;
  for (const leaseId of [foreign.leaseId, `${id}:${grant.number + 1}`, 'nonsense']) {
    for (const [action, fields] of [
      ['complete', { result: 'stolen' }],
      ['fail', { error: 'sabotage' }],
      ['extend', {}],
    ] as const) {
      const what = `POST /task/${id}/${action} with the lease ${leaseId} (the current one is ${grant.leaseId})`;
      await queue.expectUnchanged(id, what, async () => {
        queue.expectLeaseLost(
          await queue.broker.call('POST', `/task/${id}/${action}`, { leaseId, ...fields }),
          what,
        );
      });
    }
  }
}

async function refusesUnleased(queue: Queue, never: Grant): Promise<void> {
  const what = `completing ${never.task.id}, which no worker holds`;
  await queue.expectUnchanged(never.task.id, what, async () =>
    queue.expectLeaseLost(await queue.complete(never, 'x'), what),
  );
}

async function refusesUnknown(context: CheckContext, queue: Queue, grant: Grant): Promise<void> {
  const unknown = { ...grant, task: { ...grant.task, id: context.unique('unknown') } };
  context.expectStatus(await queue.complete(unknown), 404, 'completing a task that does not exist');
  context.expectStatus(await queue.fail(unknown, 'no eggs'), 404, 'failing a task that does not exist');
  context.expectStatus(await queue.extend(unknown), 404, 'extending the lease of a task that does not exist');
}

async function refusesAfterFail(queue: Queue, id: string): Promise<void> {
  const grant = await queue.expectLease('w3', `${id} is waiting`);
  await queue.fail(grant, 'no eggs');
  const what = `completing ${id} under ${grant.leaseId}, under which it has failed,`;
  queue.expectLeaseLost(await queue.complete(grant), what);
}

async function completesOnce(context: CheckContext, queue: Queue, grant: Grant): Promise<void> {
  const { id, payload } = grant.task;
  const result = { plates: [1, 2] };
  context.expectStatus(await queue.complete(grant, result), 200, `completing ${id} under its lease`);
  const done = await queue.task(id);
  context.expectEqual(
    [done.status, done.result, done.retries],
    ['completed', result, 0],
    `status, result and retries of ${id}`,
  );
  await queue.expectUnchanged(id, 'completing it again, and posting it again', async () => {
    context.expectStatus(
      await queue.complete(grant, result),
      200,
      `completing ${id} again under the same lease`,
    );
    const again = await queue.broker.call('POST', '/task', { id, data: payload });
    context.expectStatus(again, 200, `POST /task of ${id}, which is completed,`);
  });
}
