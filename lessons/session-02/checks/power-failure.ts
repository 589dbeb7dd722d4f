import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { failAfterEachMessage, type Operation } from '../../shared/power-failure.ts';
import { type Grant, Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';

export const check: Check = {
  id: 'power-failure',
  property: 'At whatever moment the power fails, the broker still knows afterward what it has said',
  hints: [
    'When the broker sends a response, what is on disk at that moment?',
    'Every response that reports a change has to wait for sync, even if another request made the change.',
  ],
  chapter: 'fundamentals/03-queue-system.md#write-before-you-promise',
  canRun: 'virtual-only',
  world: 'rough',
  worthKeeping: 'It tries every moment, and the other checks only one.',
  services: ['broker'],
  settings: longTimeouts,
  liveCannotShow: 'whether a node calls fsync',
  async run(context: CheckContext) {
    const queue = new Queue(context, longTimeouts);
    const count = await failAfterEachMessage(context, ['broker'], () => everythingAtOnce(context, queue));
    context.fact(`the power failed at ${count} different moments`);
  },
};

/** Two producers post the same task, one worker completes a task, and another one fails. */
async function everythingAtOnce(context: CheckContext, queue: Queue): Promise<Operation> {
  const [done, failed] = [await grantOf(queue, 'done'), await grantOf(queue, 'failed')];
  const id = context.unique('task');
  const confirmed = { posted: false, completed: false, failed: false };
  const tell = async (what: keyof typeof confirmed, path: string, body: unknown) => {
    const { response } = await queue.broker.try('POST', path, body);
    if (!response) return;
    context.expectStatus(response, [200, 201], `POST ${path}`);
    confirmed[what] = true;
  };
  const post = () => tell('posted', '/task', { id, data: 'new' });
  return {
    run: () =>
      Promise.all([
        post(),
        post(),
        tell('completed', `/task/${done.task.id}/complete`, { leaseId: done.leaseId, result: 'soup' }),
        tell('failed', `/task/${failed.task.id}/fail`, { leaseId: failed.leaseId, error: 'no salt' }),
      ]),
    expectKept: async () => {
      queue.voidLeases();
      if (confirmed.posted) await queue.expectKept([id], 'after the power failure');
      const { status, result } = await queue.task(done.task.id);
      if (confirmed.completed)
        context.expectEqual(
          { status, result },
          { status: 'completed', result: 'soup' },
          `${done.task.id}, completed before the power failure,`,
        );
      const { retries } = await queue.task(failed.task.id);
      if (confirmed.failed)
        context.expectEqual(
          retries,
          1,
          `the retries of ${failed.task.id}, which had failed before the power did,`,
        );
    },
  };
}

async function grantOf(queue: Queue, data: string): Promise<Grant> {
  const { id } = await queue.add(data);
  for (;;) {
    const grant = await queue.expectLease('w1', `${id} is waiting`);
    if (grant.task.id === id) return grant;
    await queue.complete(grant);
  }
}
