import { answerFromRaft } from './consensus/disk.ts';
import { entriesOnDisk } from './store/disk.ts';
import { answerFromBroker } from './workqueue/disk.ts';
import type { Leases } from './workqueue/leases.ts';

/** Whether a node writes to its disk before it responds. Then asking it would change the run. */
export function needsDisk(path: string): boolean {
  return /^\/(stats|tasks|_local)/.test(path);
}

/**
 * What a node would respond, going by its disk.
 * @param journal the file in which it keeps everything
 * @param now epoch ms
 */
export function answerFromDisk(path: string, journal: string, leases: Leases, now: number): unknown {
  if (path === '/_local') return entriesOnDisk(journal);
  return needsDisk(path) ? answerFromBroker(path, journal, leases, now) : answerFromRaft(path, journal);
}
