/** Leases that outlast any check, and long pauses: for checks in which nothing should happen just because time passes. */
export const longTimeouts = {
  LEASE_MS: '60000',
  BACKOFF_BASE_MS: '1000',
  BACKOFF_MAX_MS: '4000',
  MAX_RETRIES: '3',
} as const;

/** Pauses are short, so that a check has time to see them grow. */
export const failing = {
  LEASE_MS: '60000',
  BACKOFF_BASE_MS: '10',
  BACKOFF_MAX_MS: '160',
  MAX_RETRIES: '9',
} as const;

/** Leases expire quickly, and the backoff after a failure is so long that the task isn't retried during the check. */
export const expiring = {
  LEASE_MS: '250',
  BACKOFF_BASE_MS: '60000',
  BACKOFF_MAX_MS: '60000',
  MAX_RETRIES: '50',
} as const;

/** After a failure, a task is ready again at once, long before its first lease would have run out. */
export const repeated = {
  LEASE_MS: '600',
  BACKOFF_BASE_MS: '10',
  BACKOFF_MAX_MS: '10',
  MAX_RETRIES: '50',
} as const;

/** A task is given out only a few times, in quick succession. */
export const poisoned = {
  LEASE_MS: '100',
  BACKOFF_BASE_MS: '20',
  BACKOFF_MAX_MS: '40',
  MAX_RETRIES: '2',
} as const;

/** The whole system. Leases may run out on a busy machine, so a task has many tries. */
export const working = {
  LEASE_MS: '300',
  BACKOFF_BASE_MS: '50',
  BACKOFF_MAX_MS: '100',
  MAX_RETRIES: '50',
  PRODUCER_TASKS: '6',
  TASK_INTERVAL_MS: '10',
} as const;

export const WORKERS = ['worker1', 'worker2', 'worker3'] as const;
export const everyone = ['broker', ...WORKERS, 'producer'] as const;
