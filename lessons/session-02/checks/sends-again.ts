import type { CheckContext } from '../../../src/verify/authoring.ts';
import { stageCheck } from '../../shared/stages.ts';
import { Queue } from '../queue.ts';
import { longTimeouts } from '../settings.ts';

/** No lease runs out, so a report that's dropped is never made up for. */
const settings = { ...longTimeouts, PRODUCER_TASKS: '2', TASK_INTERVAL_MS: '10' } as const;

export const check = stageCheck({
  id: 'sends-again',
  property: 'After a 5xx, a worker and the producer send the same request again',
  services: ['broker', 'worker1', 'producer'],
  settings,
  async run(context: CheckContext) {
    const queue = new Queue(context, settings);
    // The producer that started with the others has begun already, so dsc starts over.
    await context.faults.kill('producer');
    await context.faults.kill('worker1');
    await context.faults.restart('broker', { wipe: true });
    context.proxy.respondAs('broker', () => ({
      status: 500,
      body: { error: 'internal', message: 'Not now.' },
    }));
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
  },
});
