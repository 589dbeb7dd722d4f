import {
  lastSegment,
  type ParsedMessage,
  plainSummary,
  resultWords,
  type Summary,
  words,
} from '../message.ts';
import type { Situation, System } from '../system.ts';
import { BrokerInspector } from './broker.ts';
import { BROKER, QueueProbe, type QueueView, queueTable } from './tasks.ts';

/** What a worker reports about its lease: `/task/soup/complete`. */
const REPORT = /^\/task\/[^/]+\/\w+$/;

/** Session 2: a broker that leases tasks to workers. */
export const workqueue = {
  routineTopics: () => [],
  isRoutine: (message) => isEmptyLease(message) || isExtension(message),
  summarize,
  views: ['queue'],
  probe: () => new QueueProbe(),
  inspector: (inside) => new BrokerInspector(inside),
  table: queueTable,
  nodeWords: (_, { name, status }, situation) =>
    name === BROKER || status === 'exited'
      ? situation.state
      : [...situation.state, leaseOf(name, situation) || 'idle'],
  diagramMs: 6_000,
} satisfies System<QueueView>;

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

/** The lease that a worker has, as far as it knows: `soup:1`. Its death ends all work. */
function leaseOf(worker: string, { messages, exitedAt }: Situation): string | undefined {
  const last = messages.findLast(({ from, path }) => from === worker && !path.endsWith('/extend'));
  const hasLease = last?.path === '/lease' && last.returnedAt !== null && last.sentAt > exitedAt;
  return hasLease ? last.summary.response : undefined;
}
