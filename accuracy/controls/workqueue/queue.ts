// The broker's decisions. Importing this module replays the journal.

import { env, whole } from './env.ts';
import { type Event, leaseId, reduce, type Task } from './events.ts';
import { openJournal } from './journal.ts';
import { canonical, Refusal } from './json.ts';
import { backoff, LONGEST_TIMER_MS, now } from './time.ts';

export type Grant = { task: Task; expiresAt: number };
type Waiter = { worker: string; finish: (grant?: Grant) => void };

const leaseMs = whole('LEASE_MS', 5000, 1);
const maxRetries = whole('MAX_RETRIES', 3, 0);
const backoffBaseMs = whole('BACKOFF_BASE_MS', 200, 1);
const backoffMaxMs = whole('BACKOFF_MAX_MS', 5000, 1);

const journal = openJournal<Event>(env.dataDir);
const tasks = new Map<string, Task>();
/** When each lease runs out. A crash voids all leases, so this never goes to disk. */
const expiries = new Map<string, number>();
const waiters = new Set<Waiter>();
let alarm: NodeJS.Timeout | undefined;

function apply(event: Event): Task {
  const task = reduce(tasks.get(event.id), event);
  tasks.set(task.id, task);
  return task;
}

function emit(event: Event): Task {
  journal.record(event);
  // Every event ends the task's lease, if it has one.
  expiries.delete(event.id);
  return apply(event);
}

export function list(status?: string): Task[] {
  return [...tasks.values()].filter((task) => status === undefined || task.status === status);
}

export function find(id: string): Task {
  const task = tasks.get(id);
  if (!task) throw new Refusal(404, 'not_found', "There's no task with this id.");
  return task;
}

function failDelivery({ id, retries }: Task, error: string, at: number): Task {
  return emit(retries >= maxRetries ? { kind: 'buried', id, error } : { kind: 'bounced', id, error, at });
}

function renew(id: string): number {
  const expiresAt = now() + leaseMs;
  expiries.set(id, expiresAt);
  return expiresAt;
}

/** The pending task that's first in line, even if it isn't available yet. The sort is stable, which breaks ties. */
function head(): Task | undefined {
  return list('pending').sort((a, b) => a.availableAt - b.availableAt)[0];
}

function expireLeases(): void {
  for (const [id, expiresAt] of expiries) {
    if (expiresAt <= now()) failDelivery(find(id), 'The lease ran out.', expiresAt);
  }
}

function serveWaiters(): void {
  for (const { worker, finish } of waiters) {
    const next = head();
    if (!next || next.availableAt > now()) return;
    finish({ task: emit({ kind: 'leased', id: next.id, worker }), expiresAt: renew(next.id) });
  }
}

function setAlarm(): void {
  const nextTask = waiters.size > 0 ? head()?.availableAt : undefined;
  const due = [...expiries.values()].reduce((a, b) => Math.min(a, b), nextTask ?? Infinity);
  clearTimeout(alarm);
  if (due < Infinity) alarm = setTimeout(settle, Math.min(Math.max(due - now(), 1), LONGEST_TIMER_MS));
}

/** Does everything that's due, and sets the one timer for whatever is due next. */
export function settle(): void {
  expireLeases();
  serveWaiters();
  setAlarm();
}

export function add(id: string, payload: unknown): { task: Task; isNew: boolean } {
  const task = tasks.get(id);
  if (!task) return { task: emit({ kind: 'added', id, payload, at: now() }), isNew: true };
  if (canonical(task.payload) === canonical(payload)) return { task, isNew: false };
  throw new Refusal(409, 'id_conflict', "There's already a task with this id and different data.");
}

export function lease(worker: string, waitMs: number, cancel: AbortSignal): Promise<Grant | undefined> {
  return new Promise((resolve) => {
    if (cancel.aborted) return resolve(undefined);
    const finish = (grant?: Grant) => {
      waiters.delete(waiter);
      clearTimeout(timer);
      resolve(grant);
    };
    const waiter = { worker, finish };
    const timer = setTimeout(() => finish(), waitMs);
    cancel.addEventListener('abort', () => finish());
    waiters.add(waiter);
    settle();
    if (waitMs === 0) finish();
  });
}

function held(id: string, claim: string): Task {
  const task = find(id);
  if (task.status === 'processing' && leaseId(task) === claim) return task;
  throw new Refusal(409, 'lease_lost', "This isn't the task's current lease.");
}

export function complete(id: string, claim: string, result: unknown): Task {
  const task = find(id);
  if (task.status === 'completed' && leaseId(task) === claim) return task;
  held(id, claim);
  return emit({ kind: 'completed', id, result });
}

export function fail(id: string, claim: string, error: string): Task {
  const task = held(id, claim);
  return failDelivery(task, error, now() + backoff(task.retries + 1, backoffBaseMs, backoffMaxMs));
}

export function extend(id: string, claim: string): Task {
  const task = held(id, claim);
  renew(id);
  return task;
}

export function retry(id: string): Task {
  if (find(id).status !== 'failed')
    throw new Refusal(409, 'not_failed', 'Only a failed task can be retried.');
  return emit({ kind: 'revived', id, at: now() });
}

for (const event of journal.history.splice(0)) apply(event);
for (const { id } of list('processing')) emit({ kind: 'voided', id, at: now() });
