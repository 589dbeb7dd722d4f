/**
 * Slows down a process. Limiting its CPU time would need special rights on most systems, so the reaper pauses
 * it for a part of every period instead. A file tells the reaper what to do.
 */
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import * as v from 'valibot';
import { atomicWrite } from '../../machine/files/atomic-write.ts';
import { readCache } from '../../machine/files/json-file.ts';
import type { ProcessIdentity } from '../../machine/processes/process-control.ts';
import { pause, resume, stillRuns } from '../../machine/processes/processes.ts';

/** The same as for a container's CPU limit, ms. */
const PERIOD_MS = 100;

export type Throttle = v.InferOutput<typeof ThrottleSchema>;

const ThrottleSchema = v.object({
  /** How much of the time the process can run, from 0 to 1. At 1, the reaper removes the throttle. */
  share: v.pipe(v.number(), v.minValue(0), v.maxValue(1)),
  /** Whether the process has also been paused as a fault. */
  isPaused: v.boolean(),
});

/** @param home the stack's folder @returns undefined if the process isn't slowed down */
export function readThrottle(home: string, node: ProcessIdentity): Promise<Throttle | undefined> {
  return readCache(fileOf(home, node), ThrottleSchema);
}

export function writeThrottle(home: string, node: ProcessIdentity, throttle: Throttle): Promise<void> {
  return atomicWrite(fileOf(home, node), JSON.stringify(throttle));
}

/** Slows down the process for as long as it has a throttle. */
export async function enforceThrottle(home: string, node: ProcessIdentity): Promise<void> {
  for (;;) {
    const throttle = stillRuns(node) && (await readThrottle(home, node));
    if (!throttle) return;
    const { share, isPaused } = throttle;
    if (!isPaused) resume(node);
    if (share === 1) return rm(fileOf(home, node));
    await sleep(share * PERIOD_MS);
    pause(node);
    await sleep((1 - share) * PERIOD_MS);
  }
}

function fileOf(home: string, { pid, startedAt }: ProcessIdentity): string {
  return join(home, 'run', `throttle-${pid}-${startedAt}.json`);
}
