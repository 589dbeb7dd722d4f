import { type CheckContext, lookAt } from '../../../src/verify/authoring.ts';
import { stageCheck } from '../../shared/stages.ts';
import { longWork } from '../long-runs/long-work.ts';
import { ACTIONS, expectPauses, FAILURES, type Outage } from '../outage.ts';
import { Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';

const settings = { ...longTimeouts, LEASE_MS: '900', MAX_RETRIES: '50' } as const;
/** Longer than the check, ms. */
const WORK_MS = 600_000;
/** A worker may need an extension or two to notice that a lease is over. */
const MAX_LATE_EXTENSIONS = 2;

export const check = stageCheck({
  id: 'keeps-extending',
  property: 'A worker extends its lease until it is done with the task, even after an extension has failed',
  services: ['broker', 'worker1'],
  settings,
  timeLimits: ['LEASE_MS'],
  longRun: longWork,
  async run(context: CheckContext) {
    const queue = new Queue(context, settings);
    await expectExtendingStops(context, queue);
    await expectNextLeaseExtended(context, queue);

    const id = context.unique('long');
    const extensions = { from: 'worker1', to: 'broker', path: `/task/${id}/extend` };
    context.proxy.respondAs('broker', () => ({
      status: 500,
      body: { error: 'internal', message: 'Not now.' },
    }));
    await queue.add({ op: 'sleep', ms: WORK_MS }, id);
    for (const action of ACTIONS) await expectAnotherExtension(context, { ...extensions, action });
    // A worker may drop its task once the lease has run out, so each outage begins with a new lease.
    for (const action of ACTIONS)
      await expectPauses(context, { ...extensions, action }, () => context.faults.restart('worker1'));
  },
});

/** A single extension fails. The next one gets through, so the lease lasts. */
async function expectAnotherExtension(context: CheckContext, { from, path, action }: Outage): Promise<void> {
  const failure = await context.proxy.intercept({ from, to: 'broker', path, action, times: 1 });
  const failed = await context.eventually(
    `${from} sends POST ${path}`,
    async () => (await failure.caught())[0],
  );
  await context.eventually(
    `${from} extends its lease again after ${FAILURES[action]}`,
    async () =>
      (await context.proxy.messages({ from, to: 'broker', path })).some(({ seq }) => seq > failed.seq),
    {
      seen: () => 'it sent no more extensions',
      shownBy: () => [failed, lookAt(from, 'has sent no more extensions')],
      hints: [
        'One extension has failed, but the lease is still running. What happens to the next one?',
        'Only a 409 means that the lease is lost. After any other failure, keep extending.',
      ],
    },
  );
}

async function expectExtendingStops(context: CheckContext, queue: Queue): Promise<void> {
  const { id } = await queue.add({ op: 'fail', times: 1 });
  await queue.expectCompleted(`worker1 reports a failure of ${id}, and completes it the next time`, [id]);
  await context.elapse(2 * Number(context.settings.LEASE_MS));
  const sent = await context.proxy.messages({ from: 'worker1', to: 'broker', path: `/task/${id}/` });
  const endedAt = sent.findLast(({ path }) => path.endsWith('/complete'))?.returnedAt ?? Infinity;
  const late = sent.filter(({ path, sentAt }) => path.endsWith('/extend') && sentAt > endedAt);
  context.expect(late.length <= 2 * MAX_LATE_EXTENSIONS, {
    expected: `worker1 stops extending the two leases of ${id} once it has reported on them`,
    seen: `it sent ${late.length} more extensions after the task was completed`,
    about: { values: [id] },
    shownBy: [late.at(-1)],
    hints: [
      'The work can end with a result or with an error. What stops the extensions in each case?',
      'Stop the timer that extends the lease in a finally block.',
    ],
  });
}

/** A restart of the broker voids the lease, so the worker's extensions are refused. */
async function expectNextLeaseExtended(context: CheckContext, queue: Queue): Promise<void> {
  const workMs = 2 * Number(context.settings.LEASE_MS);
  const { id } = await queue.add({ op: 'sleep', ms: workMs });
  await context.eventually(`worker1 leases ${id}`, async () => (await queue.task(id)).status !== 'pending');
  await context.faults.restart('broker');
  await context.eventually(
    `worker1 loses its lease of ${id} in a restart of the broker, extends the next one, and completes the task`,
    async () => (await queue.task(id)).status === 'completed',
    {
      withinMs: 20_000,
      seen: () => "the task still isn't completed",
      about: { values: [id] },
      hints: [
        'The broker refused requests under the old lease. Does the worker still remember anything about that when it gets a new one?',
        'Whatever a worker knows about a lease, such as that it was lost, has to start over with each lease.',
      ],
    },
  );
}
