import { setImmediate as eventLoopTurn } from 'node:timers/promises';
import type Dockerode from 'dockerode';
import { MAX_BYTES, MAX_LINES } from '../../machine/files/newest-lines.ts';
import { sleep } from '../../machine/wait.ts';
import { LOG_MIGHT_BE_CUT, LOG_WAS_CUT } from '../cut-log.ts';
import { logHeading } from '../runtime.ts';
import { unless } from './errors.ts';

/**
 * A line of a container's output. `stamp` is the engine's timestamp, precise to the nanosecond. It determines
 * the order of lines.
 */
export interface StampedLine {
  stamp: string;
  text: string;
}

const HEADER_BYTES = 8;

/** Lines with more characters than this are split. */
const LONGEST_LINE = 64 * 1024;

/** If a container prints more bytes per second than this, `followLog` skips lines. */
const MAX_BYTES_PER_SECOND = 2 * 2 ** 20;

/** How many lines to show after skipping some. */
const AFTER_GAP = 100;

/** How many lines to read to estimate their average length. */
const SAMPLE = 200;

/** With its own fields on each line, this much output can fill one of the two files that `CAPPED_LOG` allows. */
const LONG_LOG_BYTES = 4_000_000;

/** How many frames to parse in one turn of the event loop. A live check takes a blocked event loop for a pause. */
const FRAMES_PER_TURN = 1_000;

export interface ReadOptions {
  /** The stamp of the last line that was read. Only later lines are returned. */
  since?: string;
  /** Return only this many lines, from the end. */
  tail?: number;
}

/** A container's output so far, oldest first. Empty if the container is gone. */
export async function readLog(
  container: Dockerode.Container,
  options: ReadOptions = {},
): Promise<StampedLine[]> {
  const output = await unless([404, 409], container.logs({ ...ALL, ...range(options), follow: false }));
  if (!output) return [];
  const lines: StampedLine[] = [];
  for await (const line of stampedLines([output])) if (line.stamp > (options.since ?? '')) lines.push(line);
  const isLong = options.tail === undefined && output.length > LONG_LOG_BYTES;
  return isLong ? withHeading(LOG_MIGHT_BE_CUT, lines) : lines;
}

/** A container's output after a stamp. If there's too much, only the newest part, after a heading that says so. */
export async function readNewest(container: Dockerode.Container, since: string): Promise<StampedLine[]> {
  const last = await readLog(container, { since, tail: SAMPLE });
  if (last.length < SAMPLE) return last;
  const bytes = last.reduce((sum, { text }) => sum + text.length + 1, 0);
  const fitting = Math.min(MAX_LINES, Math.floor((SAMPLE * MAX_BYTES) / bytes));
  const tail = Math.max(SAMPLE, fitting);
  const newest = await readLog(container, { since, tail });
  return newest.length < tail ? newest : withHeading(LOG_WAS_CUT, newest);
}

function withHeading(words: string, lines: readonly StampedLine[]): StampedLine[] {
  return [{ stamp: lines[0]!.stamp, text: logHeading(words) }, ...lines];
}

/** The output after a stamp, and everything that follows until the container exits or the signal aborts. */
export async function* followLog(
  container: Dockerode.Container,
  { since = '', tail }: ReadOptions,
  signal: AbortSignal | undefined,
): AsyncGenerator<StampedLine & { afterGap?: boolean }> {
  let last = since;
  let isBehind = false;
  do {
    const options = isBehind
      ? { since: last, tail: AFTER_GAP }
      : { since: last, ...(tail !== undefined && { tail }) };
    const [newest] = await readLog(container, { tail: 1 });
    const began = performance.now();
    let bytes = 0;
    let afterGap = isBehind;
    isBehind = false;
    for await (const line of streamLog(container, options, signal)) {
      last = line.stamp;
      yield { ...line, ...(afterGap && { afterGap }) };
      afterGap = false;
      // Older lines don't count toward the rate.
      if (newest && line.stamp <= newest.stamp) continue;
      bytes += line.stamp.length + line.text.length;
      isBehind = bytes > MAX_BYTES_PER_SECOND * Math.max(1, (performance.now() - began) / 1000);
      if (isBehind) break;
    }
    if (isBehind) await sleep(1_000, signal);
  } while (isBehind && !signal?.aborted);
}

async function* streamLog(
  container: Dockerode.Container,
  options: ReadOptions,
  signal: AbortSignal | undefined,
): AsyncGenerator<StampedLine> {
  const stream = await unless([404, 409], container.logs({ ...ALL, ...range(options), follow: true }));
  if (!stream) return;
  const stop = () => (stream as NodeJS.ReadableStream & { destroy(): void }).destroy();
  signal?.addEventListener('abort', stop, { once: true });
  try {
    if (signal?.aborted) return;
    for await (const line of stampedLines(stream)) if (line.stamp > (options.since ?? '')) yield line;
  } catch (error) {
    // The signal aborted or the container was removed, which cut off the stream. That's normal.
    if (!['ERR_STREAM_PREMATURE_CLOSE', 'ECONNRESET'].includes((error as NodeJS.ErrnoException).code ?? '')) {
      throw error;
    }
  } finally {
    signal?.removeEventListener('abort', stop);
    stop();
  }
}

const ALL = { stdout: true, stderr: true, timestamps: true } as const;

/** Rounds `since` down to whole seconds. Callers skip the lines they've already seen. */
function range({ since, tail }: ReadOptions): { since?: number; tail?: number } {
  return {
    ...(since && { since: Math.floor(Date.parse(since) / 1000) }),
    ...(tail !== undefined && { tail }),
  };
}

/**
 * Parses the engine's frames: a header of 8 bytes (stream, length), then a piece of a line that starts with a timestamp. A
 * long line has several pieces, and only the last one ends with a newline.
 */
export async function* stampedLines(
  chunks: Iterable<unknown> | AsyncIterable<unknown>,
): AsyncGenerator<StampedLine> {
  const open = new Map<number, StampedLine>();
  for await (const { channel, piece } of frames(chunks)) {
    const space = piece.indexOf(' ');
    const text = piece.slice(space + 1);
    const begun = open.get(channel);
    const line = begun
      ? { stamp: begun.stamp, text: begun.text + text }
      : { stamp: piece.slice(0, space), text };
    if (line.text.endsWith('\n') || line.text.length > LONGEST_LINE) {
      open.delete(channel);
      yield { ...line, text: line.text.replace(/\r?\n$/, '') };
    } else open.set(channel, line);
  }
  yield* open.values();
}

async function* frames(chunks: Iterable<unknown> | AsyncIterable<unknown>) {
  let buffer: Buffer = Buffer.alloc(0);
  let count = 0;
  for await (const chunk of chunks) {
    buffer = buffer.length === 0 ? (chunk as Buffer) : Buffer.concat([buffer, chunk as Buffer]);
    while (buffer.length >= HEADER_BYTES) {
      const end = HEADER_BYTES + buffer.readUInt32BE(4);
      if (buffer.length < end) break;
      yield { channel: buffer[0]!, piece: buffer.toString('utf8', HEADER_BYTES, end) };
      buffer = buffer.subarray(end);
      if (++count % FRAMES_PER_TURN === 0) await eventLoopTurn();
    }
  }
}
