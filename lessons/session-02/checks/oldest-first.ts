import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { type Grant, Queue, type Task } from '../queue.ts';
import { longTimeouts } from '../settings.ts';

export const check: Check = {
  id: 'oldest-first',
  property: 'A worker that asks for work gets the oldest task that is ready, and no other worker gets it',
  hints: [
    'Three tasks are waiting. Which one should the next worker get, and what does the broker have to remember about it?',
    'Look at lease: oldestReady finds the task, and grantLease gives it to the worker. What do you return if none is ready?',
    "A task's `availableAt` says since when it has been available. `lease` has to change the task that it picks, so that the next call skips it.",
  ],
  chapter: 'fundamentals/03-queue-system.md#leases',
  services: ['broker'],
  settings: longTimeouts,
  async run(context: CheckContext) {
    const queue = new Queue(context, longTimeouts);
    const tasks: Task[] = [];
    for (const dish of ['soup', 'pasta', 'cake']) tasks.push(await queue.add({ dish }));
    const grants: Grant[] = [];
    for (const worker of ['w1', 'w2']) grants.push(await leaseNow(queue, worker));
    await queue.expectViewsAgree();
    await expectLimitAfterFilter(context, queue);
    grants.push(await leaseNow(queue, 'w3'));
    context.expectEqual(
      grants.map(({ task }) => task.id),
      tasks.map(({ id }) => id),
      'the order in which the tasks, posted one after another, are given out',
      {
        about: { values: tasks.map(({ id }) => id) },
        shownBy: [grants.find(({ task }, n) => task.id !== tasks[n]?.id)?.step],
      },
    );
    for (const { task, leaseId, worker } of grants) {
      context.expectEqual(
        task.payload,
        tasks.find(({ id }) => id === task.id)?.payload,
        `the payload given out as ${leaseId}`,
      );
      const kept = await queue.task(task.id);
      context.expectEqual(kept.status, 'processing', `the status of ${task.id} while ${worker} works on it`);
    }
    const none = await queue.lease('w4');
    context.expect(none === undefined, () => ({
      expected: 'POST /lease returns 204 when every task is already with a worker',
      seen: `w4 got ${none?.task.id}`,
    }));
    context.fact(`given out as ${grants.map(({ leaseId }) => leaseId).join(', ')}`);

    function leaseNow(queue: Queue, worker: string): Promise<Grant> {
      return queue.expectLease(worker, 'three were posted');
    }
  },
};

async function expectLimitAfterFilter(context: CheckContext, queue: Queue): Promise<void> {
  const path = '/tasks?status=pending&limit=1';
  const { body } = await queue.broker.call('GET', path);
  context.expect(body?.length === 1, {
    expected: `GET ${path} lists the one task that is still pending`,
    seen: `it lists ${body?.length} tasks`,
    hints: [
      'Does the limit count all tasks, or only those that have this status?',
      'Filter by status first, and then apply the limit.',
    ],
  });
}
