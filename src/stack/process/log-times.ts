/**
 * When the lines of a node's log were printed. Nodes write straight to their files, so unlike in Docker, nothing stamps
 * each line. Instead, the stack's background process notes when a log has grown, in a file next to it.
 */
import { readdirSync } from 'node:fs';
import { appendFile, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { ifMissing } from '../../machine/files/if-missing.ts';
import { logEnd } from '../cut-log.ts';

/** How often the logs are looked at, ms. A line's time can be late by this much. */
const LOOK_EVERY_MS = 25;

/** Notes the size of each log in this folder whenever it has changed. That includes what has been cut. */
export async function recordLogTimes(folder: string): Promise<never> {
  const sizes = new Map<string, number>();
  const look = async () => {
    for (const name of readdirSync(folder).filter((each) => each.endsWith('.log'))) {
      const log = join(folder, name);
      const size = logEnd(log);
      const earlier = sizes.get(log) ?? 0;
      if (size === earlier) continue;
      sizes.set(log, size);
      // Someone has emptied the log.
      if (size < earlier) await rm(timesFile(log), { force: true });
      await appendFile(timesFile(log), `${size} ${Date.now()}\n`);
    }
  };
  for (;;) {
    await pause(LOOK_EVERY_MS);
    // If the disk is full, or the folder is being removed, some lines have no time.
    await look().catch(() => {});
  }
}

/**
 * @returns a function that says when the log had reached a size in bytes, in epoch ms, or null if that isn't known.
 *   Call it with increasing sizes.
 */
export async function readLogTimes(log: string): Promise<(size: number) => number | null> {
  const text = await readFile(timesFile(log), 'utf8').catch(ifMissing(''));
  const notes = [...text.matchAll(/^(\d+) (\d+)\n/gm)].map(([, size, at]) => ({
    size: Number(size),
    at: Number(at),
  }));
  let next = 0;
  return (size) => {
    while (next < notes.length && notes[next]!.size < size) next += 1;
    return notes[next]?.at ?? null;
  };
}

function timesFile(log: string): string {
  return `${log}.times`;
}
