import type { Predict, ProbedCluster } from '../../src/verify/authoring.ts';
import { count } from '../shared/count.ts';
import { Attempts, OUTAGES, outageOf } from '../shared/outage.ts';
import { parseJson } from '../shared/parse-json.ts';
import type { Task } from './queue.ts';

const TASKS = 6;
const WORK_MS = 1_500;
/** How long to wait for the last task after the fault is undone, in addition to a lease, ms. */
const FINISHED_WITHIN_MS = 15_000;
/** How long to wait until the workers are done with earlier tasks, ms. */
const IDLE_WITHIN_MS = 10_000;

const WHY = {
  completed:
    "Workers don't depend on each other, so any that can reach the broker keep going. But a task counts as completed only once the broker has heard about it.",
  again:
    'A worker holds one task at a time. The broker gives that task out again if its lease ends before the worker reports back, because time runs out or the broker restarts.',
  accepting:
    "To accept a task, the broker needs only its own disk. Producers don't notice what happens to the workers, but nothing can stand in for the broker.",
};

/** Workers are busy with a few tasks when the fault hits. */
export const predictions: Predict = async (cluster) => {
  const broker = cluster.node('broker');
  const idOf = (name: string) => `dsc-${cluster.id}-${name}`;
  const add = async (id: string, data: unknown) => {
    const { response } = await broker.try('POST', '/task', { id, data });
    return response !== undefined && response.status < 300;
  };
  const countWith = async (status: Task['status'], ids: readonly string[]) => {
    const results = await Promise.all(ids.map((id) => broker.try('GET', `/task/${id}`)));
    return results.filter(({ response }) => response?.body?.status === status).length;
  };
  // The oldest task goes first, so once this one is completed, no earlier one is waiting.
  if (!(await add(idOf('first'), null))) return undefined;
  if (!(await cluster.poll(IDLE_WITHIN_MS, () => countWith('completed', [idOf('first')])))) return undefined;
  const workers = await idleWorkers(cluster);
  if (workers.length === 0) return undefined;
  const tasks = Array.from({ length: TASKS }, (_, number) => idOf(`work${number}`));
  const leaseMs = Number(cluster.setting('broker', 'LEASE_MS') ?? 0);
  const lease = leaseMs > 0 ? `A lease lasts ${count(leaseMs / 1000, 'second')}. ` : '';
  return {
    questions: [
      {
        ask: `There are ${TASKS} tasks for ${new Intl.ListFormat('en').format(workers)}, and each takes ${WORK_MS / 1000} seconds. Are any completed while the fault lasts?`,
        options: ['no', 'yes'],
      },
      { ask: `${lease}How many tasks are given out more than once?`, options: ['none', 'one', 'more'] },
      { ask: 'How long is the broker unable to accept new tasks?', options: OUTAGES },
    ],
    async measure(fault) {
      await Promise.all(tasks.map((id) => add(id, { op: 'sleep', ms: WORK_MS })));
      await cluster.poll(WORK_MS, async () => (await givenOut(cluster, tasks)).length >= workers.length);
      // It's the same task each time, so the broker adds only one.
      const additions = new Attempts(cluster, () => add(idOf('again'), null));
      const from = Date.now();
      await fault.begin();
      await fault.lasts();
      const outage = outageOf(additions.end(from));
      const inTime = await countWith('completed', tasks);
      await fault.end();
      await cluster.poll(
        leaseMs + FINISHED_WITHIN_MS,
        async () => (await countWith('completed', tasks)) === TASKS,
      );
      const given = await givenOut(cluster, tasks);
      const again = tasks.filter((id) => given.indexOf(id) !== given.lastIndexOf(id)).length;
      return [
        { option: inTime === 0 ? 0 : 1, measured: `${inTime} of ${TASKS}`, why: WHY.completed },
        { option: Math.min(2, again), measured: String(again), why: WHY.again },
        { ...outage, why: WHY.accepting },
      ];
    },
  };
};

/** The ids of these tasks, once for each time that the broker has given one out. */
async function givenOut(cluster: ProbedCluster, ids: readonly string[]): Promise<string[]> {
  return (await cluster.messages())
    .filter(({ path, status }) => path === '/lease' && status === 200)
    .map(({ response }) => parseJson(response)?.task?.id)
    .filter((id) => ids.includes(id));
}

/** The workers whose requests for a task reach the broker. Waits a while for those that are busy, or have just started. */
function idleWorkers(cluster: ProbedCluster): Promise<string[]> {
  const workers = cluster.running.filter((name) => name.startsWith('worker'));
  const whoAsks = async () => {
    const delivered = (await cluster.messages()).filter(({ deliveredAt }) => deliveredAt !== null);
    return workers.filter((name) => delivered.findLast(({ from }) => from === name)?.path === '/lease');
  };
  return cluster.poll(IDLE_WITHIN_MS, whoAsks, ({ length }) => length === workers.length);
}
