import type { PeerAnswer } from '../shared/rpc-client.ts';
import { backoffMs, type Grant } from './task.ts';
import type { Worker } from './worker.ts';

/** How long the broker can hold a request while no task is ready. */
const WAIT_MS = 2000;
/** The shortest time between two requests that find no task, in case the broker doesn't hold them. */
const MIN_POLL_MS = 100;
const ANSWER_TIMEOUT_MS = 2000;
/** Pauses between attempts while the broker isn't responding. */
const RECONNECT = { backoffBaseMs: 100, backoffMaxMs: 2000 };

/** Gets tasks from the broker, and does one after another. */
export async function workLoop(worker: Worker): Promise<void> {
  while (!worker.stopping) {
    const request = { worker: worker.id, waitMs: WAIT_MS };
    const askedAt = performance.now();
    const answer = await repeat(worker, '/lease', request, WAIT_MS + ANSWER_TIMEOUT_MS);
    if (answer?.status === 200) {
      await worker.finishBeforeExit(workOn(worker, answer.body as Grant));
    } else if (answer !== undefined && answer.status !== 204) {
      await worker.pause(RECONNECT.backoffMaxMs);
    } else if (performance.now() - askedAt < MIN_POLL_MS) {
      await worker.pause(MIN_POLL_MS);
    }
  }
}

/** Does a task while extending its lease, and reports how it went. */
async function workOn(worker: Worker, { task, leaseId }: Grant): Promise<void> {
  const path = `/task/${encodeURIComponent(task.id)}`;
  const extending = setInterval(() => {
    // If an extension gets lost, it isn't sent again, because the next one follows soon.
    void worker.send(`${path}/extend`, { leaseId }, worker.leaseMs / 3);
  }, worker.leaseMs / 3);
  let answer: PeerAnswer | undefined;
  try {
    const result = await worker.receive(task, leaseId);
    answer = await repeat(worker, `${path}/complete`, { leaseId, result }, ANSWER_TIMEOUT_MS);
  } catch (error) {
    const reason = (error as Error).message;
    answer = await repeat(worker, `${path}/fail`, { leaseId, error: reason }, ANSWER_TIMEOUT_MS);
  } finally {
    clearInterval(extending);
  }
  const outcome = answer?.status === 200 ? answer.body.status : (answer?.body?.error ?? 'unknown');
  console.log(`${worker.id} ends task ${task.id}: ${outcome}`);
}

/** Repeats a request until the broker responds; undefined if the worker is stopped first. */
async function repeat(
  worker: Worker,
  path: string,
  body: unknown,
  timeoutMs: number,
): Promise<PeerAnswer | undefined> {
  for (let failures = 0; ; failures += 1) {
    const answer = await worker.send(path, body, timeoutMs);
    if (answer !== undefined && answer.status < 500) return answer;
    if (worker.stopping) return undefined;
    await worker.pause(backoffMs(failures, RECONNECT));
  }
}
