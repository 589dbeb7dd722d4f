/**
 * A worker's loop (session 2). The stages need it once your broker works.
 *
 * What the plumbing (worker.ts) does for you, besides serving `GET /health`:
 * - `await worker.send(path, body, timeoutMs)` posts JSON to the broker once. It returns the response, with its
 *   `status` and its parsed `body`, or undefined if the connection failed or the time ran out.
 * - `await worker.receive(task, leaseId)` does a task's work. It returns the result, or throws an Error whose
 *   message says why the work failed.
 * - `await worker.pause(ms)` waits. `backoffMs` in task.ts computes pauses that grow.
 * - `worker.id` is the worker's name, and `worker.leaseMs` is how long a lease lasts.
 * - On SIGTERM, `worker.stopping` becomes true, and the process exits. If you'd like to finish a task first,
 *   use `await worker.finishBeforeExit(promise)`.
 *
 * What it doesn't do: it never asks for a task, extends a lease, reports, or repeats a request. It also doesn't
 * percent-encode a task's id in a path: use `encodeURIComponent(id)`.
 */
import type { Worker } from './worker.ts';

/**
 * Leases tasks, does them, and reports on them, until `worker.stopping`. It's called once, when the worker
 * starts, and the broker might not be up yet. If it throws, the worker crashes.
 *
 * The body of a 200 from `POST /lease` is a `Grant` (see task.ts).
 */
export async function workLoop(worker: Worker): Promise<void> {
  throw new Error('not implemented: workLoop');
}
