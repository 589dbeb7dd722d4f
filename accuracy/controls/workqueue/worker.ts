import { insist } from './client.ts';
import { env, whole } from './env.ts';
import { isObject } from './json.ts';
import { pause } from './time.ts';

type Lease = { task: { id: string; payload: unknown; retries: number }; leaseId: string };

const WAIT_MS = 3000;
const leaseMs = whole('LEASE_MS', 5000, 1);

/** Returns the reason if the work failed. */
async function perform(
  { payload, retries }: Lease['task'],
  cancel: AbortSignal,
): Promise<string | undefined> {
  const { op, ms, times } = isObject(payload) ? payload : {};
  if (op === 'sleep' && typeof ms === 'number') await pause(ms, cancel);
  if (op === 'fail' && typeof times === 'number' && retries < times)
    return `Failure ${retries + 1} of ${times}.`;
  return undefined;
}

function report({ task, leaseId }: Lease, verb: string, body: object, cancel: AbortSignal) {
  return insist(`/task/${encodeURIComponent(task.id)}/${verb}`, { leaseId, ...body }, cancel);
}

async function keepAlive(lease: Lease, delivery: AbortController): Promise<void> {
  while (await pause(leaseMs / 4, delivery.signal)) {
    const reply = await report(lease, 'extend', {}, delivery.signal);
    // The task may be someone else's by now, so there's no point in finishing it.
    if (reply?.status !== 200) delivery.abort();
  }
}

async function deliver(lease: Lease): Promise<void> {
  const delivery = new AbortController();
  const heartbeat = keepAlive(lease, delivery);
  const error = await perform(lease.task, delivery.signal);
  if (error) await report(lease, 'fail', { error }, delivery.signal);
  else await report(lease, 'complete', { result: lease.task.payload }, delivery.signal);
  delivery.abort();
  await heartbeat;
}

export async function run(stopping: AbortSignal): Promise<void> {
  while (!stopping.aborted) {
    const reply = await insist('/lease', { worker: env.id, waitMs: WAIT_MS }, stopping, WAIT_MS + 1000);
    if (reply?.status === 200) await deliver(JSON.parse(reply.body) as Lease);
    // A refusal comes back instantly, and asking again right away would flood the broker.
    else if (reply?.status !== 204) await pause(1000, stopping);
  }
}
