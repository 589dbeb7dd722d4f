import type { CheckContext } from '../../../src/verify/authoring.ts';
import { postAndHangUp } from '../../shared/hang-up.ts';
import { stageCheck } from '../../shared/stages.ts';
import { manyFailures } from '../long-runs/many-failures.ts';
import { Queue } from '../queue.ts';
import { expectWoken, WAIT_MS } from '../waiting.ts';

const settings = {
  LEASE_MS: '500',
  BACKOFF_BASE_MS: '200',
  BACKOFF_MAX_MS: '200',
  MAX_RETRIES: '50',
} as const;

export const check = stageCheck({
  id: 'wakes-waiting-workers',
  property: 'A waiting worker gets a task as soon as its pause ends, or its lease runs out',
  hints: [
    'A task became available, but no request arrived at that moment. What tells the waiting worker? If a timer does, what happens when it fires a millisecond early?',
    'Start a timer for the end of each pause and each lease, and look for a task again when it fires.',
  ],
  services: ['broker'],
  settings,
  longRun: manyFailures,
  async run(context: CheckContext) {
    const queue = new Queue(context, settings);
    const { id } = await queue.add('comes back twice');
    await queue.fail(await queue.expectLease('w1', `${id} is waiting`), 'not yet');
    await expectWoken(context, queue.lease('w2', WAIT_MS), `the pause of ${id} ends`);
    await expectWoken(context, queue.lease('w3', WAIT_MS), `the lease of ${id} runs out`);
    // On live nodes, the lease could run out before the worker has hung up.
    if (context.virtual) await expectGoneSkipped(context, queue, id);
  },
});

async function expectGoneSkipped(context: CheckContext, queue: Queue, id: string): Promise<void> {
  await postAndHangUp(context, 'broker', '/lease', { worker: 'gone', waitMs: WAIT_MS });
  await context.elapse(4 * Number(settings.LEASE_MS));
  const { worker } = await queue.task(id);
  context.expect(worker !== 'gone', {
    expected: `when the lease of ${id} runs out, a worker that has hung up doesn't get the task`,
    seen: 'its "worker" is the one that hung up',
    about: { values: [id, 'gone'] },
    hints: [
      'This time, no new task ended the wait: a lease ran out. Does your code notice on that path, too, that the worker has hung up?',
      'Right before you lease a task to a waiting worker, make sure that its connection is still open.',
    ],
  });
  await queue.expectLease('w1', `${id} is waiting`);
  await postAndHangUp(context, 'broker', '/lease', { worker: 'gone', waitMs: WAIT_MS });
  const when = `the lease of ${id} runs out, even if a worker that waited longer has hung up`;
  await expectWoken(context, queue.lease('w2', WAIT_MS), when, 0, [
    'Earlier in this check, a lease that ran out did wake a worker. Since then, other requests were served, timed out, or hung up. Is this worker still in line, and does its turn come?',
    'A request that ends has to remove only itself from the waiting workers, and only once. After you skip a worker that has hung up, go on to the next.',
  ]);
}
