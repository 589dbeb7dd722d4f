import { existsSync } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { sleep } from '../../machine/wait.ts';
import { logStart } from '../cut-log.ts';

/** How often to check the file for new lines, ms. */
const FOLLOW_EVERY_MS = 100;

/**
 * How much to read at once, bytes. If the file grows by more than this between two reads, lines are skipped. Longer lines
 * are split. `tail` searches only this much of the file.
 */
const BLOCK_BYTES = 64 * 1024;

/** If there are more new lines than this, only the last `AFTER_GAP` are returned. */
const MAX_LINES = 1_000;
const AFTER_GAP = 100;

const LINE_FEED = 10;

export interface FollowedLine {
  text: string;
  /** Where the line begins, bytes. This includes what `cutLog` has deleted. */
  offset: number;
  /** Lines before this one were skipped. */
  afterGap?: boolean;
}

/**
 * Reads a text file line by line. With `follow`, keeps waiting for new lines until the signal aborts, even if
 * the file is cut, emptied, or replaced. A missing file counts as empty. An unfinished last line is returned at
 * the end.
 */
export async function* followFile(
  path: string,
  options: { follow?: boolean; signal?: AbortSignal; tail?: number },
): AsyncIterable<FollowedLine> {
  const { follow, signal } = options;
  let { tail } = options;
  do {
    while (follow && !signal?.aborted && !existsSync(path)) await sleep(FOLLOW_EVERY_MS, signal);
    if (signal?.aborted || !existsSync(path)) return;
    yield* readToItsEnd(path, options, tail);
    tail = undefined;
  } while (follow);
}

/**
 * Reads one file to its end. With `follow`, continues until the file is removed. It's closed between looks,
 * because Windows can refuse to delete the folder of an open file.
 */
async function* readToItsEnd(
  path: string,
  { follow, signal }: { follow?: boolean; signal?: AbortSignal },
  tail?: number,
): AsyncIterable<FollowedLine> {
  let start = logStart(path);
  let position = 0;
  let rest: Buffer = Buffer.alloc(0);
  let afterGap = false;
  let inode: number | undefined;
  for (let looks = 0; !signal?.aborted; looks++) {
    const file = await open(path).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'ENOENT' && existsSync(path)) throw error;
    });
    if (!file) break;
    try {
      if (looks === 0 && tail !== undefined) position = await startOfTail(file, tail);
      const { size, ino } = await file.stat();
      inode ??= ino;
      if (ino !== inode) break;
      // After a cut, the same line is closer to the file's beginning.
      if (size < position) {
        const now = logStart(path);
        if (now > start) position = Math.max(0, Math.min(size, start + position - now));
        start = now;
      }
      const isBehind = looks > 0 && size - position > BLOCK_BYTES;
      if (isBehind || size < position) {
        position = isBehind ? await startOfTail(file, AFTER_GAP) : 0;
        rest = Buffer.alloc(0);
        afterGap ||= isBehind;
      }
      while (position < size && !signal?.aborted) {
        const block = Buffer.alloc(Math.min(BLOCK_BYTES, size - position));
        const { bytesRead } = await file.read(block, 0, block.length, position);
        if (bytesRead === 0) break;
        position += bytesRead;
        const read = Buffer.concat([rest, block.subarray(0, bytesRead)]);
        const lines = linesOf(read);
        // The last line might continue. Keeps it for the next block unless it's too long.
        rest = lines.at(-1)!.length < BLOCK_BYTES ? lines.pop()! : Buffer.alloc(0);
        if (looks > 0 && lines.length > MAX_LINES) {
          lines.splice(0, lines.length - AFTER_GAP);
          afterGap = true;
        }
        for (const line of lines) {
          const offset = start + position - read.length + line.byteOffset - read.byteOffset;
          yield { text: line.toString('utf8').replace(/\r$/, ''), offset, ...(afterGap && { afterGap }) };
          afterGap = false;
        }
      }
    } finally {
      await file.close();
    }
    if (!follow) break;
    await sleep(FOLLOW_EVERY_MS, signal);
  }
  if (rest.length > 0) yield { text: rest.toString('utf8'), offset: start + position - rest.length };
}

/** Splits text into lines. The last one is whatever follows the last newline, and can be empty. */
function linesOf(text: Buffer): Buffer[] {
  const lines: Buffer[] = [];
  let begin = 0;
  for (let end = text.indexOf(LINE_FEED); end >= 0; end = text.indexOf(LINE_FEED, begin)) {
    lines.push(text.subarray(begin, end));
    begin = end + 1;
  }
  lines.push(text.subarray(begin));
  return lines;
}

/** Finds where the last `lines` lines start. Finds fewer lines if they don't fit into one block. */
async function startOfTail(file: FileHandle, lines: number): Promise<number> {
  const { size } = await file.stat();
  const part = Buffer.alloc(Math.min(size, BLOCK_BYTES));
  const { bytesRead } = await file.read(part, 0, part.length, size - part.length);
  let start = part.subarray(0, bytesRead).lastIndexOf(LINE_FEED) + 1;
  for (let count = 0; count < lines && start > 0; count++) start = part.lastIndexOf(LINE_FEED, start - 2) + 1;
  // The block starts in the middle of a line, unless it's the whole file.
  if (start === 0 && size > part.length) start = part.indexOf(LINE_FEED) + 1;
  return size - part.length + start;
}
