import { HttpError } from '../shared/http-error.ts';

const MAX_ID_BYTES = 1024;

export type TaskStatus = 'pending' | 'processing' | 'completed' | 'failed';

export const TASK_STATUSES: readonly TaskStatus[] = ['pending', 'processing', 'completed', 'failed'];

// ANCHOR: task
/** A task, as clients and workers see it. Times are in epoch ms. */
export interface Task {
  id: string;
  payload: unknown;
  status: TaskStatus;
  createdAt: number;
  /** Failed deliveries: the worker reported a failure, or its lease ran out. */
  retries: number;
  /** When it can be handed out (again). Only for pending tasks. */
  availableAt?: number;
  /** The last worker that got it. */
  worker?: string;
  result?: unknown;
  /** Why the last delivery failed. */
  error?: string;
}
// ANCHOR_END: task

/** What a worker gets when it leases a task. */
export interface Grant {
  task: Task;
  leaseId: string;
  expiresAt: number;
}

export interface RetryTiming {
  backoffBaseMs: number;
  backoffMaxMs: number;
}

export interface BrokerSettings extends RetryTiming {
  leaseMs: number;
  /** A task can fail this many times and still be tried again. */
  maxRetries: number;
}

export function newTask(id: string, payload: unknown, createdAt: number, availableAt: number): Task {
  return { id, payload, status: 'pending', createdAt, retries: 0, availableAt };
}

/**
 * How long to wait before the next try: a ceiling that doubles with each failure, with equal jitter (a random
 * time between half the ceiling and the ceiling).
 *
 * @param failures how many times the task had failed before: 0, 1, 2, ...
 * @returns a pause in whole ms, because timers and clocks drop fractions
 */
export function backoffMs(failures: number, timing: RetryTiming): number {
  const ceiling = Math.min(timing.backoffBaseMs * 2 ** failures, timing.backoffMaxMs);
  return Math.round(ceiling / 2 + (Math.random() * ceiling) / 2);
}

/** Reads a query's `status=`. Throws HttpError 400 `bad_request`. */
export function parseStatus(text: string | null): TaskStatus | undefined {
  if (text === null) return undefined;
  const status = TASK_STATUSES.find((known) => known === text);
  if (status === undefined) {
    throw new HttpError(400, 'bad_request', `"status" must be one of ${TASK_STATUSES.join(', ')}.`);
  }
  return status;
}

/** Reads a query's `limit=`. Throws HttpError 400 `bad_request`. */
export function parseLimit(text: string | null, fallback: number): number {
  if (text === null) return fallback;
  if (!/^[1-9]\d{0,8}$/.test(text)) {
    throw new HttpError(400, 'bad_request', '"limit" must be a whole number of at least 1.');
  }
  return Number(text);
}

/** Checks that an id can be part of a URL, or else no worker could report on its task. Throws HttpError 400. */
export function parseId(id: string): string {
  const fits = id.isWellFormed() && Buffer.byteLength(id) <= MAX_ID_BYTES;
  if (fits && id !== '.' && id !== '..') return id;
  const message = `"id" must be at most ${MAX_ID_BYTES} bytes of valid UTF-8, and can't be "." or "..".`;
  throw new HttpError(400, 'bad_request', message);
}
