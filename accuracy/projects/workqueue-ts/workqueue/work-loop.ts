/** A worker's loop: it leases a task, keeps the lease alive while it works, and reports the outcome. */
import { backoffMs, type Grant, type RetryTiming } from './task.ts';
import type { Worker } from './worker.ts';

const LEASE_WAIT_MS = 5000;
const REQUEST_TIMEOUT_MS = 2000;
const EXTENSIONS_PER_LEASE = 3;
const RETRY_TIMING: RetryTiming = { backoffBaseMs: 100, backoffMaxMs: 2000 };

interface Report {
  action: 'complete' | 'fail';
  body: { leaseId: string; result?: unknown; error?: string };
}

/** Leases tasks, does them, and reports on them, until the worker is told to stop. */
export async function workLoop(worker: Worker): Promise<void> {
  const request = { worker: worker.id, waitMs: LEASE_WAIT_MS };
  let failures = 0;
  while (!worker.stopping) {
    const answer = await worker.send('/lease', request, LEASE_WAIT_MS + REQUEST_TIMEOUT_MS);
    if (answer?.status !== 200 && answer?.status !== 204) {
      await worker.pause(backoffMs(failures, RETRY_TIMING));
      failures += 1;
      continue;
    }
    failures = 0;
    if (answer.status === 200) await worker.finishBeforeExit(handleGrant(worker, answer.body));
  }
}

async function handleGrant(worker: Worker, grant: Grant): Promise<void> {
  const stopExtending = keepExtending(worker, grant);
  try {
    await sendReport(worker, grant, await doTask(worker, grant));
  } finally {
    stopExtending();
  }
}

/** Extends the lease until it's lost, or the returned function is called. */
function keepExtending(worker: Worker, grant: Grant): () => void {
  const timer = setInterval(async () => {
    const answer = await worker.send(
      taskPath(grant, 'extend'),
      { leaseId: grant.leaseId },
      REQUEST_TIMEOUT_MS,
    );
    if (answer?.status === 404 || answer?.status === 409) clearInterval(timer);
  }, worker.leaseMs / EXTENSIONS_PER_LEASE);
  return () => clearInterval(timer);
}

async function doTask(worker: Worker, { task, leaseId }: Grant): Promise<Report> {
  try {
    return { action: 'complete', body: { leaseId, result: await worker.receive(task, leaseId) } };
  } catch (error) {
    return { action: 'fail', body: { leaseId, error: (error as Error).message } };
  }
}

/** Repeats a report until the broker accepts or refuses it, or the worker is told to stop. */
async function sendReport(worker: Worker, grant: Grant, { action, body }: Report): Promise<void> {
  for (let failures = 0; ; failures += 1) {
    const answer = await worker.send(taskPath(grant, action), body, REQUEST_TIMEOUT_MS);
    if ((answer !== undefined && answer.status < 500) || worker.stopping) return;
    await worker.pause(backoffMs(failures, RETRY_TIMING));
  }
}

function taskPath({ task }: Grant, action: string): string {
  return `/task/${encodeURIComponent(task.id)}/${action}`;
}
