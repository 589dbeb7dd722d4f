import type { CheckContext } from '../../src/verify/authoring.ts';
import { parseJson } from '../shared/parse-json.ts';
import { tooBusy } from '../shared/too-busy.ts';
import type { Queue } from './queue.ts';

/** A task that was given to a worker, as seen at the proxy. Times are epoch ms at the proxy's clock. */
export interface Delivery {
  worker: string;
  id: string;
  leaseId: string;
  number: number;
  givenAt: number;
  /** The worker's reports about the task, in order. */
  reports: Report[];
}

interface Report {
  action: string;
  sentAt: number;
  /** Null while there's no response. */
  status: number | null;
}

const REPORT_PATH = /^\/task\/([^/]+)\/(complete|fail|extend)$/;

/** What passed between the workers and the broker since the check started, grouped by lease. */
export async function deliveries(context: CheckContext): Promise<Delivery[]> {
  const found = new Map<string, Delivery>();
  const messages = await context.proxy.messages({ to: 'broker' });
  for (const { from, path, status, response, respondedAt } of messages) {
    if (path !== '/lease' || status !== 200 || respondedAt === null) continue;
    const { leaseId, task } = parseJson(response) ?? {};
    if (typeof leaseId !== 'string' || typeof task?.id !== 'string') continue;
    const number = Number(leaseId.slice(task.id.length + 1));
    found.set(leaseId, { worker: from, id: task.id, leaseId, number, givenAt: respondedAt, reports: [] });
  }
  for (const { from, path, body, sentAt, status } of messages) {
    const [, id, action] = REPORT_PATH.exec(path) ?? [];
    const { leaseId } = parseJson(body) ?? {};
    if (!id || !action || typeof leaseId !== 'string') continue;
    // If a worker asked for a task before the check started, the proxy's record doesn't show its lease.
    const number = Number(leaseId.slice(id.length + 1));
    const delivery = found.get(leaseId) ?? {
      worker: from,
      id,
      leaseId,
      number,
      givenAt: sentAt,
      reports: [],
    };
    delivery.reports.push({ action, sentAt, status });
    found.set(leaseId, delivery);
  }
  return [...found.values()];
}

/** Waits until a worker is working on the task. */
function inProgress(context: CheckContext, id: string): Promise<Delivery> {
  return context.eventually(
    `a worker takes task ${id} through the proxy`,
    async () => {
      const found = (await deliveries(context)).filter((delivery) => delivery.id === id);
      const newest = found.sort((a, b) => a.number - b.number).at(-1);
      return newest && !isSettled(newest) && newest;
    },
    { about: { values: [id] } },
  );
}

/**
 * Interrupts a worker in the middle of a task, and returns that delivery. On a busy machine, the worker may
 * finish first. In that case, the interruption is undone, and tried again with a longer task.
 */
export async function interruptWorker(
  context: CheckContext,
  queue: Queue,
  interrupt: (worker: string) => Promise<void>,
  undo: (worker: string) => Promise<void>,
): Promise<Delivery> {
  for (const ms of [250, 750, 2_250]) {
    const { id } = await queue.add({ op: 'sleep', ms });
    const delivery = await inProgress(context, id);
    await interrupt(delivery.worker);
    if (!isSettled(await latest(context, delivery))) return delivery;
    await undo(delivery.worker);
  }
  return tooBusy(context, 'every worker finished its task before it could be interrupted');
}

/** The same delivery, with everything that the worker has said about it since. */
export async function latest(context: CheckContext, delivery: Delivery): Promise<Delivery> {
  return (await deliveries(context)).find(({ leaseId }) => leaseId === delivery.leaseId) ?? delivery;
}

/** Whether the worker has reported, or is reporting, how the task ended. */
function isSettled(delivery: Delivery): boolean {
  return delivery.reports.some(({ action }) => action !== 'extend');
}

/** The delivery whose `complete` was accepted. */
export function completion(all: readonly Delivery[], id: string): Delivery | undefined {
  return all.find(
    (delivery) =>
      delivery.id === id &&
      delivery.reports.some(({ action, status }) => action === 'complete' && status === 200),
  );
}

/**
 * Keeps the workers busy until each of them has asked for a task during this check, so that every delivery is
 * seen. If a worker asked for a task before the check, that delivery isn't.
 */
export async function seeAllWorkers(context: CheckContext, queue: Queue): Promise<void> {
  const workers = context.services.filter((name) => name.startsWith('worker'));
  const silent = new Set(workers);
  const given: string[] = [];
  const until = performance.now() + context.scaleTimeout(5_000);
  await context.eventually(
    `${workers.join(', ')} ask the broker for tasks with POST /lease`,
    async () => {
      for (const { from } of await context.proxy.messages({ to: 'broker', path: '/lease' }))
        silent.delete(from);
      if (silent.size === 0) return true;
      if (performance.now() > until && (await someDone(queue, given))) bypassesProxy(context, [...silent]);
      for (const _ of workers) given.push((await queue.add({ op: 'sleep', ms: 20 })).id);
      return false;
    },
    { seen: () => `${[...silent].join(', ')} didn't`, about: { nodes: workers } },
  );
}

async function someDone(queue: Queue, ids: string[]): Promise<boolean> {
  const tasks = await Promise.all(ids.slice(0, 5).map((id) => queue.task(id)));
  return tasks.some(({ status }) => status === 'completed');
}

/** Faults have no effect on a node that bypasses the proxy. */
export function bypassesProxy(context: CheckContext, workers: readonly string[]): never {
  return context.inconclusive(
    `tasks were completed, but the proxy saw no request from ${workers.join(', ')}`,
    'A worker must reach the broker by its URL in PEERS, and by no other. See dsc logs --verbose.',
  );
}
