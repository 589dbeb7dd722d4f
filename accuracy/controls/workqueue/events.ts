// Events carry every decision (times, pauses, giving up), so a replay doesn't depend on today's settings.

export const STATUSES = ['pending', 'processing', 'completed', 'failed'] as const;

export type Task = Readonly<{
  id: string;
  payload: unknown;
  status: (typeof STATUSES)[number];
  createdAt: number;
  retries: number;
  /** How often the task has been leased. Clients see this only as part of a lease id. */
  leases: number;
  /** When the task last became available, or will. Clients see this only while it's pending. */
  availableAt: number;
  worker?: string;
  result?: unknown;
  error?: string;
}>;

export type Event = { id: string } & (
  | { kind: 'added'; payload: unknown; at: number }
  | { kind: 'leased'; worker: string }
  | { kind: 'completed'; result: unknown }
  | { kind: 'bounced'; error: string; at: number }
  | { kind: 'buried'; error: string }
  | { kind: 'voided'; at: number }
  | { kind: 'revived'; at: number }
);

export function reduce(task: Task | undefined, event: Event): Task {
  if (event.kind === 'added') {
    const { id, payload, at } = event;
    return { id, payload, status: 'pending', createdAt: at, retries: 0, leases: 0, availableAt: at };
  }
  if (!task) throw new Error(`The journal mentions ${event.id} before adding it.`);
  switch (event.kind) {
    case 'leased':
      return { ...task, status: 'processing', worker: event.worker, leases: task.leases + 1 };
    case 'completed':
      return { ...task, status: 'completed', result: event.result };
    case 'bounced':
      return {
        ...task,
        status: 'pending',
        retries: task.retries + 1,
        error: event.error,
        availableAt: event.at,
      };
    case 'buried':
      return { ...task, status: 'failed', retries: task.retries + 1, error: event.error };
    case 'voided':
      return { ...task, status: 'pending', availableAt: event.at };
    case 'revived':
      return { ...task, status: 'pending', retries: 0, availableAt: event.at };
  }
}

export function leaseId(task: Task): string {
  return `${task.id}:${task.leases}`;
}

export function view({ leases: _leases, availableAt, ...task }: Task): object {
  return task.status === 'pending' ? { ...task, availableAt } : task;
}
