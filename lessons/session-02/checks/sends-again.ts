import type { CheckContext } from '../../../src/verify/authoring.ts';
import { stageCheck } from '../../shared/stages.ts';
import { ACTIONS, expectPauses, FAILURES, type Outage } from '../outage.ts';
import { Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';

/** No lease runs out, so a report that's dropped is never made up for. */
const settings = {
  ...longTimeouts,
  LEASE_MS: '600000',
  PRODUCER_TASKS: '2',
  TASK_INTERVAL_MS: '10',
} as const;

export const check = stageCheck({
  id: 'sends-again',
  property:
    'After a 5xx or a broken connection, a worker and the producer pause, and send the same request again',
  hints: [
    'Any request can fail like this. Which one was it here, and what did its sender do next?',
    'Write one function that repeats a request, and use it for the lease and for both reports.',
  ],
  services: ['broker', 'worker1', 'producer'],
  settings,
  async run(context: CheckContext) {
    const queue = new Queue(context, settings);
    // The producer that started with the others has begun already, so dsc starts over.
    await context.faults.kill('producer');
    await context.faults.kill('worker1');
    await context.faults.restart('broker', { wipe: true });
    let status = 500;
    context.proxy.respondAs('broker', () => ({ status, body: { error: 'internal', message: 'Not now.' } }));
    for (const from of ['producer', 'worker1'])
      await context.proxy.intercept({ from, to: 'broker', path: '/task', action: 'fake-peer', times: 1 });

    const { id } = await queue.add('soup');
    await context.faults.restart('worker1');
    await queue.expectCompleted(`worker1 completes ${id}, although its first report gets a 500`, [id]);

    const failing = context.unique('fails-once');
    const path = `/task/${failing}/fail`;
    await context.proxy.intercept({ from: 'worker1', to: 'broker', path, action: 'fake-peer', times: 1 });
    await queue.add({ op: 'fail', times: 1 }, failing);
    await queue.expectCompleted(
      `worker1 completes ${failing} in the end, although its report of a failure gets a 500`,
      [failing],
    );

    await context.faults.restart('producer');
    let added = 0;
    await context.eventually(
      `the producer adds its ${settings.PRODUCER_TASKS} tasks, although its first request gets a 500`,
      async () => {
        added = (await queue.tasks()).filter((task) => task.id !== id && task.id !== failing).length;
        return added >= Number(settings.PRODUCER_TASKS);
      },
      { seen: () => `the broker has ${added} of them`, about: { nodes: ['producer'] } },
    );
    status = 503;
    await Promise.all([interruptWorker(context, queue), interruptProducer(context)]);
  },
});

async function interruptWorker(context: CheckContext, queue: Queue): Promise<void> {
  for (const action of ACTIONS) {
    const at = (path: string) => ({ from: 'worker1', path, action });
    const done = context.unique('task');
    const failing = context.unique('fails-once');
    // The task ends the request that's already waiting at the broker.
    await interrupt(context, at('/lease'), () => queue.add('soup'));
    await interrupt(context, at(`/task/${done}/complete`), () => queue.add('cake', done));
    await interrupt(context, at(`/task/${failing}/fail`), () => queue.add({ op: 'fail', times: 1 }, failing));
  }
}

async function interruptProducer(context: CheckContext): Promise<void> {
  for (const action of ACTIONS)
    await interrupt(context, { from: 'producer', path: '/task', action }, () =>
      context.faults.restart('producer'),
    );
}

/** Expects pauses during the outage, and another attempt after it. */
async function interrupt(
  context: CheckContext,
  outage: Outage,
  begin: () => Promise<unknown>,
): Promise<void> {
  const { from, path, action } = outage;
  await expectPauses(context, outage, begin);
  const last = async () => (await context.proxy.messages({ from, to: 'broker', path })).at(-1);
  await context.eventually(
    `${from} keeps sending POST ${path}, a few seconds apart at most, however often it ends in ${FAILURES[action]}`,
    async () => typeof (await last())?.deliveredAt === 'number',
    {
      seen: () => "the broker is back, but that request doesn't come again",
      about: { nodes: [from], values: [path] },
      hints: [
        'This request has failed several times in a row. Does your loop ever give up, and how long can its pause get?',
        'Repeat the request until it gets a response below 500, and put a limit on the pause.',
      ],
    },
  );
}
