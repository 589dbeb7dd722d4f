import {
  type Fields,
  hasExactly,
  lastSegment,
  type ParsedMessage,
  plainSummary,
  resultWords,
  type Summary,
  words,
} from '../message.ts';
import type { Situation, System } from '../system.ts';
import { BrokerInspector } from './broker.ts';
import { BROKER, QueueProbe, type QueueView, queueTable, shortId } from './tasks.ts';

/** What a worker reports about its lease: `/task/soup/complete`. */
const REPORT = /^\/task\/[^/]+\/\w+$/;

/** The id of a task that the stack's own producer has sent: its name and a UUID. */
const PRODUCERS_ID = /^producer-[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/;

/** The names of the stack's own workers. */
const WORKER = /^worker[1-3]$/;

/** Session 2: a broker that leases tasks to workers. */
export const workqueue = {
  talks: (one, other) => one === BROKER || other === BROKER,
  roles: () => [],
  routineTopics: () => [],
  isRoutine: (message) => isEmptyLease(message) || isExtension(message),
  idleTraffic: ['POST /lease'],
  summarize,
  journals: ['broker.log'],
  isBookkeeping: isProducersTask,
  views: ['queue'],
  probe: () => new QueueProbe(),
  inspector: (inside) => new BrokerInspector(inside),
  // The broker's lists are from different moments, and a task can move between them.
  table: queueTable,
  nodeWords: (_, { name, status }, situation) =>
    status === 'exited' ? situation.state : [...situation.state, ...workWords(name, situation)],
  diagramMs: 6_000,
} satisfies System<QueueView>;

/**
 * Whether a record is about one of the tasks that the producer sends whenever it starts, and has only what the stack's
 * workers do to it. Their result is its payload, and any error might be a person's.
 */
function isProducersTask({ task, ...others }: Fields): boolean {
  const isOurFormat = Object.keys(others).every((name) => name === 'leases' || name === 'completedBy');
  if (!isOurFormat || !PRODUCERS_ID.test(task?.id) || !isEcho(task.payload) || 'error' in task) return false;
  if ('worker' in task && !WORKER.test(task.worker)) return false;
  const isDone = task.status === 'completed' || 'result' in task;
  return !isDone || (isEcho(task.result) && task.result.number === task.payload.number);
}

function isEcho(value: Fields | undefined): boolean {
  return value?.op === 'echo' && Number.isInteger(value.number) && hasExactly(value, 'op', 'number');
}

/** Whether a worker has asked for work and hasn't gotten any yet. */
function isEmptyLease({ path, status }: ParsedMessage): boolean {
  return path === '/lease' && status !== 200;
}

/** Whether a worker keeps its lease while it works. */
function isExtension({ path, status }: ParsedMessage): boolean {
  return REPORT.test(path) && lastSegment(path) === 'extend' && (status === null || status === 200);
}

/** `task soup` from a producer. `a task?` from a worker, and later `soup:1 complete`, where `soup:1` is the lease. */
function summarize(message: ParsedMessage): Summary {
  const { path, request, response } = message;
  if (path === '/task') return { request: `task ${request.id ?? ''}`.trim(), response: resultWords(message) };
  if (path === '/lease') return { request: 'a task?', response: response.leaseId ?? '' };
  if (!REPORT.test(path)) return plainSummary(message);
  return { request: words`${request.leaseId} ${lastSegment(path)}`, response: resultWords(message) };
}

/** What a worker is doing, going by its own latest requests: `soup:1`, or `idle`. Empty if they don't tell. */
function workWords(node: string, { messages, exitedAt }: Situation): string[] {
  const sent = messages.filter(({ from, sentAt }) => from === node && sentAt > exitedAt);
  const last = sent.findLast(({ path }) => !path.endsWith('/extend')) ?? sent.at(-1);
  if (!last) return [];
  const status = last.returnedAt === null ? null : last.status;
  if (last.path === '/lease') return [status === 200 ? leaseWords(last.summary.response) : 'idle'];
  if (!REPORT.test(last.path)) return [];
  if (last.path.endsWith('/extend')) return ['working'];
  return [status === null ? 'reporting' : 'idle'];
}

/** @param leaseId empty if the response was too long to read */
function leaseWords(leaseId: string): string {
  return String(leaseId).replace(/^[^:]+/, shortId) || 'working';
}
