import type { Leases } from './leases.ts';

interface Task {
  id: string;
  status: string;
  retries: number;
}

/**
 * What a broker would say about its tasks, going by `broker.log`, which `solutions/workqueue/journal.ts` writes.
 * @param now epoch ms
 */
export function answerFromBroker(path: string, file: string, leases: Leases, now: number): unknown {
  const tasks = new Map<string, Task>();
  for (const line of file.split('\n').filter(Boolean)) {
    const { task } = JSON.parse(line) as { task: Task };
    tasks.set(task.id, returned(task, leases, now));
  }
  const all = [...tasks.values()];
  const withStatus = (status: string | undefined) => all.filter((task) => task.status === status);
  if (path !== '/stats') return withStatus(/status=(\w+)/.exec(path)?.[1]);
  const statuses = ['pending', 'processing', 'completed', 'failed'];
  return Object.fromEntries(statuses.map((status) => [status, withStatus(status).length]));
}

/** A task whose lease has run out is pending again, but the broker writes that down only with its next change. */
function returned(task: Task, leases: Leases, now: number): Task {
  const lease = leases.of(task.id);
  if (task.status !== 'processing' || (lease && lease.until > now)) return task;
  return { ...task, status: 'pending', retries: task.retries + (lease ? 1 : 0) };
}
