import type { CheckContext } from '../../../src/verify/authoring.ts';
import { stageCheck } from '../../shared/stages.ts';
import { type Grant, Queue } from '../queue.ts';

const settings = {
  LEASE_MS: '500',
  BACKOFF_BASE_MS: '200',
  BACKOFF_MAX_MS: '200',
  MAX_RETRIES: '50',
} as const;
/** Much less than the time for which a worker offers to wait, on an idle machine, ms. */
const SOON_MS = 2_000;
const WAIT_MS = 30_000;

export const check = stageCheck({
  id: 'wakes-waiting-workers',
  promise: 'A waiting worker gets a task as soon as its pause ends, or its lease runs out',
  hints: [
    'A task became available, but no request arrived at that moment. What tells the waiting worker?',
    'Start a timer for the end of each pause and each lease, and look for a task again when it fires.',
  ],
  services: ['broker'],
  settings,
  async run(context: CheckContext) {
    const queue = new Queue(context, settings);
    const { id } = await queue.add('comes back twice');
    await queue.fail(await queue.expectLease('w1', `${id} is waiting`), 'not yet');
    await expectWoken(context, queue.lease('w2', WAIT_MS), `the pause of ${id} ends`);
    await expectWoken(context, queue.lease('w3', WAIT_MS), `the lease of ${id} runs out`);
  },
});

/** Sends no other request in the meantime, because that could be what wakes the broker. */
async function expectWoken(
  context: CheckContext,
  waiting: Promise<Grant | undefined>,
  when: string,
): Promise<void> {
  let grant: Grant | undefined;
  const isGiven = context.eventually(`a waiting worker gets the task as soon as ${when}`, () => grant, {
    withinMs: SOON_MS,
  });
  await Promise.all([isGiven, waiting.then((given) => (grant = given))]);
}
