import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { parseJson } from '../../shared/parse-json.ts';
import { deliveries } from '../deliveries.ts';
import { inParallel, Queue } from '../queue.ts';
import { everyone, WORKERS, working } from '../settings.ts';

type Interceptor = Parameters<CheckContext['proxy']['intercept']>[0];

const TASKS = 12;
const ARRIVES_WITHIN_MS = 100;
const FROM_PRODUCER = Number(working.PRODUCER_TASKS);

export const check: Check = {
  id: 'lost-messages',
  property:
    'When responses get lost and messages arrive twice, each task still exists only once and gets done',
  hints: [
    'The broker did what it was asked to do, but its response got lost. How long does the sender wait, and what does the broker see next?',
    'Look at enqueue for an id it already knows, and at complete for a lease that already completed the task. Both should return 200 again.',
    'If a response is lost, `worker.send` waits for its whole `timeoutMs`. Keep that to a few seconds, plus "waitMs" for a lease.',
  ],
  chapter: 'fundamentals/03-queue-system.md#one-task-for-one-id',
  services: everyone,
  settings: working,
  timeLimits: ['LEASE_MS'],
  async run(context: CheckContext) {
    const queue = new Queue(context, working);
    // The producer that started with the others may still be sending its tasks, and the last one may be on its way.
    await context.faults.kill('producer');
    await context.elapse(ARRIVES_WITHIN_MS);
    const earlier = (await context.proxy.messages({ from: 'producer' })).at(-1)?.seq ?? 0;
    const interceptors = await Promise.all(
      [
        ...WORKERS.flatMap(interceptorsFor),
        interceptorOf('producer', '/task', 'duplicate'),
        interceptorOf('producer', '/task', 'lose-response'),
      ].map((one) => context.proxy.intercept(one)),
    );
    await context.faults.restart('producer');
    const ids = Array.from({ length: TASKS }, () => context.unique('task'));
    await inParallel(ids, 4, async (id) => void (await queue.add({ op: 'sleep', ms: 20 }, id)));
    const goOn = async () => {
      const caught = await Promise.all(interceptors.map((one) => one.caught()));
      return caught.flat().length >= 4 && caught.slice(-2).flat().length === 2;
    };
    await context.eventually(
      'the workers and the producer send a request again if its response is lost',
      goOn,
      {
        seen: () => 'they fell silent, as they do if a request has no timeout',
      },
    );
    // A client that's waiting for a lost response notices that the connection is broken.
    await context.faults.heal();
    const made = await producerTasks(context, earlier);
    const tasks = [...ids, ...made];
    const expected = `all ${tasks.length} tasks are completed, although messages were lost or arrived twice`;
    await queue.expectCompleted(expected, tasks);
    // Counts the tasks at the very end, when any that were created twice have shown up.
    const all = await producerTasks(context, earlier);
    context.expect(all.length === FROM_PRODUCER, {
      expected: `the producer creates ${FROM_PRODUCER} tasks, whatever happens to its messages`,
      seen: `the broker has ${all.length} of its tasks`,
      evidence: all,
      ...(all.length > FROM_PRODUCER && {
        hints: [
          'The producer got no response, so it sends the task again. How can the broker recognize it?',
          'Look at the ids of the tasks above. The producer has to create the id once per task, not once per request.',
        ],
      }),
    });
    const twice = await reportedTwice(context);
    context.fact(
      `${ids.length + made.length} tasks were done once each, and ${twice} of them were reported complete more than once`,
    );
  },
};

function interceptorsFor(worker: string): Interceptor[] {
  return [
    interceptorOf(worker, '/task/', 'duplicate'),
    interceptorOf(worker, '/task/', 'lose-response'),
    interceptorOf(worker, '/lease', 'duplicate'),
  ];
}

function interceptorOf(from: string, path: string, action: Interceptor['action']): Interceptor {
  return { from, to: 'broker', path, action, times: 1 };
}

/** Lists every task that the producer created after this message, even if it never got the response. */
async function producerTasks(context: CheckContext, earlier: number): Promise<string[]> {
  let made = new Set<string>();
  await context.eventually(
    `all ${FROM_PRODUCER} tasks of the producer are accepted (PRODUCER_TASKS is ${FROM_PRODUCER})`,
    async () => {
      const sent = await context.proxy.messages({ from: 'producer', to: 'broker', path: '/task' });
      made = new Set(
        sent.flatMap(({ seq, status, response }) =>
          seq > earlier && (status === 200 || status === 201) ? (parseJson(response)?.id ?? []) : [],
        ),
      );
      return made.size >= FROM_PRODUCER;
    },
    { seen: () => `${made.size} were` },
  );
  return [...made];
}

async function reportedTwice(context: CheckContext): Promise<number> {
  const all = await deliveries(context);
  return all.filter(({ reports }) => reports.filter(({ action }) => action === 'complete').length > 1).length;
}
