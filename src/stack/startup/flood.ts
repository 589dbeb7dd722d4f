import { setTimeout as pause } from 'node:timers/promises';
import type { Runtime } from '../runtime.ts';
import { outputFromNow } from '../runtime.ts';

/**
 * Limits per second. The course's busiest nodes print a tenth of this, and an endless loop prints ten times
 * as much.
 */
const MAX_LINES = 5_000;
const MAX_BYTES = 1_000_000;

const MEASURED_FOR_MS = 200;
/** A single measurement can miss a flood if the log was just emptied, or if the node got no CPU time. */
const MAX_MEASUREMENTS = 3;

/**
 * Whether a node is flooding its log right now.
 * @returns how fast, such as `about 26,000 lines a second`; undefined if it isn't
 */
export async function floodOf(
  runtime: Pick<Runtime, 'markLog' | 'printedSince'>,
  service: string,
): Promise<string | undefined> {
  for (let measured = 0; measured < MAX_MEASUREMENTS; measured++) {
    const flood = await measure(runtime, service);
    if (flood) return flood;
  }
  return undefined;
}

async function measure(
  runtime: Pick<Runtime, 'markLog' | 'printedSince'>,
  service: string,
): Promise<string | undefined> {
  const output = await outputFromNow(runtime, service);
  const began = performance.now();
  await pause(MEASURED_FOR_MS);
  const lines = await output();
  const seconds = (performance.now() - began) / 1000;
  const lineRate = lines.length / seconds;
  const byteRate = lines.reduce((sum, line) => sum + line.length + 1, 0) / seconds;
  if (byteRate >= MAX_BYTES) return `about ${Math.round(byteRate / 1_000_000)} MB a second`;
  if (lineRate >= MAX_LINES)
    return `about ${(1_000 * Math.round(lineRate / 1_000)).toLocaleString('en-US')} lines a second`;
  return undefined;
}
