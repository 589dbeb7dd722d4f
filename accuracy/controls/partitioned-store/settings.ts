import { reject, text, whole } from '../store-shared/settings.ts';

export * from '../store-shared/settings.ts';

export const CLOCK_SKEW_MS = whole('CLOCK_SKEW_MS', 0, Number.MIN_SAFE_INTEGER);
export const MODE = text('MODE', 'cp');
export const REPLICAS = whole('REPLICAS', 3);
export const VNODES = whole('VNODES', 64, 1, 10_000);
export const REPLICA_TIMEOUT_MS = whole('REPLICA_TIMEOUT_MS', 1000);
export const RECONCILE_MS = whole('RECONCILE_MS', 1000);
export const RING_TIMEOUT_MS = whole('RING_TIMEOUT_MS', 5000);

if (MODE !== 'cp' && MODE !== 'ap') reject('MODE', 'cp or ap');
