/**
 * Keeps a log from filling the disk. It's cut in place, because a node keeps writing to the same file. Its first line then
 * says how much is gone, so that a position can count every byte that was ever printed, and stays valid.
 */
import {
  closeSync,
  existsSync,
  fstatSync,
  ftruncateSync,
  openSync,
  readSync,
  statSync,
  writeSync,
} from 'node:fs';
import { logHeading } from './runtime.ts';

/** What the first line of a log says after a cut. */
export const LOG_WAS_CUT = 'the log was full, so its older lines were deleted';

/** Docker cuts logs itself, and doesn't say when it has. */
export const LOG_MIGHT_BE_CUT = 'this log is long, so Docker might have deleted its older lines';

const HEADING_BYTES = 200;

/**
 * Deletes all but the newest lines, which fill half of the limit, if the log is larger than that limit.
 * @param limit bytes
 */
export function cutLog(log: string, limit: number): void {
  const { size } = statSync(log);
  if (size <= limit) return;
  const file = openSync(log, 'r+');
  try {
    const newest = readAt(file, size - limit / 2, limit / 2);
    const kept = newest.subarray(newest.indexOf('\n') + 1);
    const deleted = logStart(log) + size - kept.length;
    const heading = Buffer.from(`${logHeading(`${LOG_WAS_CUT} (${deleted} bytes)`)}\n`);
    const end = writeAt(file, 0, Buffer.concat([heading, kept]));
    // The node might have printed more in the meantime.
    const added = readAt(file, size, Math.min(fstatSync(file).size - size, limit / 4));
    ftruncateSync(file, writeAt(file, end, added));
  } finally {
    closeSync(file);
  }
}

/** The position of the file's first byte. It's 0 unless the log has been cut. */
export function logStart(log: string): number {
  if (!existsSync(log)) return 0;
  const file = openSync(log, 'r');
  const [first = ''] = String(readAt(file, 0, HEADING_BYTES)).split('\n');
  closeSync(file);
  const deleted = first.includes(LOG_WAS_CUT) ? /\d+/.exec(first)?.[0] : undefined;
  return deleted === undefined ? 0 : Number(deleted) - `${first}\n`.length;
}

/** The position of whatever is printed next. */
export function logEnd(log: string): number {
  return (statSync(log, { throwIfNoEntry: false })?.size ?? 0) + logStart(log);
}

/** @returns where the bytes end */
function writeAt(file: number, position: number, bytes: Buffer): number {
  return position + writeSync(file, bytes, 0, bytes.length, position);
}

function readAt(file: number, position: number, length: number): Buffer {
  const block = Buffer.alloc(length);
  return block.subarray(0, readSync(file, block, { position }));
}
