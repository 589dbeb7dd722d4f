import { insist } from './client.ts';
import { env, whole } from './env.ts';
import { pause } from './time.ts';

const count = whole('PRODUCER_TASKS', 5, 0);
const intervalMs = whole('TASK_INTERVAL_MS', 1000, 1);

/** The task depends only on `n`, so a restarted producer adds no duplicates. */
async function submit(n: number, stopping: AbortSignal): Promise<void> {
  do {
    const reply = await insist('/task', { id: `${env.id}-${n}`, data: { op: 'echo', n } }, stopping);
    if (reply && reply.status < 300) return;
  } while (await pause(1000, stopping));
}

export async function run(stopping: AbortSignal): Promise<void> {
  for (let n = 1; n <= count && !stopping.aborted; n++) {
    await Promise.all([submit(n, stopping), pause(intervalMs, stopping)]);
  }
}
