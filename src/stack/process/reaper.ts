import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { killOrphans, processState, stillRuns } from '../../machine/processes/processes.ts';
import { cutLog } from '../cut-log.ts';
import { registerStack, unregisterStack } from '../registry.ts';
import { recordLogTimes } from './log-times.ts';
import { enforceMemoryLimits } from './memory.ts';
import { keyOf, type ProcessRecord, readProcessRecords } from './records.ts';
import { enforceThrottle } from './throttle.ts';

/** How often the reaper checks the stack, ms. */
const REAPER_INTERVAL_MS = 250;

/** Logs with more bytes than this are cut. */
const LOG_CAP = 16 * 2 ** 20;

/** How long to wait for dsc to record this reaper, ms. */
const RECORDED_WITHIN_MS = 10_000;

/**
 * Looks after a stack's processes until the stack's home folder is removed. Then it kills them and exits.
 * - When a node dies, its child processes are killed, because they could hold its port.
 * - Nodes that are slowed down get only their share of the time.
 * - Nodes that take too much memory are killed.
 * - Logs that grow too large lose their older lines, so they can't fill the disk.
 * - The times of the logs' lines are noted.
 * - The registry is kept up to date, so `dsc stop --all` finds the stack even after its home has been moved.
 *
 * The reaper's working directory is the stack's home, so it notices when the home is renamed.
 * @param project the stack's name in the registry
 */
export async function runReaper(project: string): Promise<never> {
  const running = new Map<string, ProcessRecord>();
  // After a reboot, the earlier nodes' ids can belong to other programs, which mustn't be killed as orphans.
  const earlier = (await readProcessRecords('.')).filter((record) => processState(record) === 'gone');
  const ended = new Set(earlier.map(keyOf));
  const enforcing = new Set<string>();
  let isRecorded = false;
  void recordLogTimes('logs');
  void enforceMemoryLimits('.', () => [...running.values()]);
  for (let waitedMs = 0; ; waitedMs += REAPER_INTERVAL_MS) {
    await pause(REAPER_INTERVAL_MS);
    const home = workingDirectory();
    const records = await readProcessRecords('.');
    const own = records.some(({ pid }) => pid === process.pid);
    if (!home || (!own && (isRecorded || waitedMs > RECORDED_WITHIN_MS))) break;
    isRecorded = own;
    for (const record of records) {
      const key = keyOf(record);
      if (record.service !== 'dsc-proxy' && !ended.has(key)) running.set(key, record);
    }
    for (const [key, node] of running) {
      if (stillRuns(node)) continue;
      killOrphans(node);
      running.delete(key);
      ended.add(key);
    }
    for (const [key, node] of running) {
      if (enforcing.has(key)) continue;
      enforcing.add(key);
      const done = () => enforcing.delete(key);
      enforceThrottle('.', node).then(done, done);
    }
    // A full or read-only disk must not stop the reaper.
    await Promise.all([capLogs(), registerStack({ project, home, runtime: 'process' })]).catch(() => {});
  }
  for (const node of running.values()) killOrphans(node);
  // If this fails, the next command removes the entry.
  await unregisterStack(project).catch(() => {});
  process.exit(0);
}

/** The working directory's current path, or undefined if it was removed. */
function workingDirectory(): string | undefined {
  try {
    // Node caches the result until the directory changes.
    process.chdir('.');
    return process.cwd();
  } catch {
    return undefined;
  }
}

async function capLogs(): Promise<void> {
  for (const name of await readdir('logs')) cutLog(join('logs', name), LOG_CAP);
}
