import {
  lastSegment,
  type ParsedMessage,
  plainSummary,
  resultWords,
  type Summary,
  words,
} from '../message.ts';
import type { System } from '../system.ts';
import { QueueProbe, type QueueView, queueTable } from './tasks.ts';

/** What a worker reports about its lease: `/task/soup/complete`. */
const REPORT = /^\/task\/[^/]+\/\w+$/;

/** Session 2: a broker that leases tasks to workers. */
export const workqueue = {
  routineTopics: () => [],
  isRoutine: (message) => isVainLease(message) || isExtension(message),
  summarize,
  probe: () => new QueueProbe(),
  table: queueTable,
} satisfies System<QueueView>;

/** Whether a worker has asked for work and hasn't gotten any yet. */
function isVainLease({ path, status }: ParsedMessage): boolean {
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
