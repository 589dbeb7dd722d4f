import { randomUUID } from 'node:crypto';
import { leaseId, STATUSES, type Task, view } from './events.ts';
import { badField, type Fields, fields, text } from './json.ts';
import * as queue from './queue.ts';
import type { Answer, Call, Route } from './server.ts';

const MAX_WAIT_MS = 30_000;

function addTask({ raw }: Call): Answer {
  const body = fields(raw);
  const id = 'id' in body ? text(body, 'id') : randomUUID();
  // Half a surrogate pair can't be percent-encoded, so no worker could report on such a task.
  if (/\p{Surrogate}/u.test(id)) badField('id', 'valid Unicode');
  if (!('data' in body)) badField('data', 'present');
  const { task, isNew } = queue.add(id, body.data);
  return [isNew ? 201 : 200, view(task)];
}

function listTasks({ query }: Call): Answer {
  const status = query.get('status') ?? undefined;
  const limit = query.get('limit') ?? '1000';
  if (status !== undefined && !STATUSES.some((known) => known === status))
    badField('status', STATUSES.join(' or '));
  if (!/^\d+$/.test(limit)) badField('limit', 'a whole number');
  return [200, queue.list(status).slice(0, Number(limit)).map(view)];
}

function stats(): Answer {
  return [200, Object.fromEntries(STATUSES.map((status) => [status, queue.list(status).length]))];
}

async function leaseTask(body: Fields, cancel: AbortSignal): Promise<Answer> {
  const { waitMs = 0 } = body;
  if (typeof waitMs !== 'number' || waitMs < 0) badField('waitMs', "a number that's 0 or higher");
  const grant = await queue.lease(text(body, 'worker'), Math.min(waitMs, MAX_WAIT_MS), cancel);
  return grant
    ? [200, { task: view(grant.task), leaseId: leaseId(grant.task), expiresAt: grant.expiresAt }]
    : [204];
}

function retryTask({ id, raw }: Call): Answer {
  // The body is optional, but one that's there has to be well-formed.
  if (raw.length > 0) fields(raw);
  return [200, view(queue.retry(id))];
}

function forHolder(act: (id: string, claim: string, body: Fields) => Task): Route[2] {
  return ({ id, raw }) => {
    const body = fields(raw);
    return [200, view(act(id, text(body, 'leaseId'), body))];
  };
}

/** Settles before a request, in case the timer is late, and after it, in case a worker is waiting for its effect. */
function settled([method, pattern, handler]: Route): Route {
  const wrapped = (call: Call) => {
    queue.settle();
    const answer = handler(call);
    queue.settle();
    return answer;
  };
  return [method, pattern, wrapped];
}

export function brokerRoutes(stopping: AbortSignal): Route[] {
  const routes: Route[] = [
    ['POST', /^\/task$/, addTask],
    ['GET', /^\/tasks$/, listTasks],
    ['GET', /^\/stats$/, stats],
    ['POST', /^\/lease$/, ({ raw, gone }) => leaseTask(fields(raw), AbortSignal.any([gone, stopping]))],
    ['GET', /^\/task\/([^/]+)$/, ({ id }) => [200, view(queue.find(id))]],
    [
      'POST',
      /^\/task\/([^/]+)\/complete$/,
      forHolder((id, claim, body) => queue.complete(id, claim, body.result)),
    ],
    [
      'POST',
      /^\/task\/([^/]+)\/fail$/,
      forHolder((id, claim, body) => queue.fail(id, claim, text(body, 'error'))),
    ],
    ['POST', /^\/task\/([^/]+)\/extend$/, forHolder(queue.extend)],
    ['POST', /^\/task\/([^/]+)\/retry$/, retryTask],
  ];
  return routes.map(settled);
}
