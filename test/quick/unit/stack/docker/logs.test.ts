import { PassThrough } from 'node:stream';
import type Dockerode from 'dockerode';
import { describe, expect, test, vi } from 'vitest';
import { LOG_MIGHT_BE_CUT, LOG_WAS_CUT } from '../../../../../src/stack/cut-log.ts';
import {
  followLog,
  readLog,
  readNewest,
  type StampedLine,
  stampedLines,
} from '../../../../../src/stack/docker/logs.ts';

function frame(channel: number, text: string): Buffer {
  const body = Buffer.from(text);
  const header = Buffer.alloc(8);
  header[0] = channel;
  header.writeUInt32BE(body.length, 4);
  return Buffer.concat([header, body]);
}

async function read(chunks: Buffer[]): Promise<StampedLine[]> {
  const lines: StampedLine[] = [];
  for await (const line of stampedLines(chunks)) lines.push(line);
  return lines;
}

describe('the output of a container', () => {
  const whole = Buffer.concat([
    frame(1, 'T1 on stdout\n'),
    frame(2, 'T2 grün on stderr\r\n'),
    frame(1, 'T3 \n'),
  ]);
  const lines = [
    { stamp: 'T1', text: 'on stdout' },
    { stamp: 'T2', text: 'grün on stderr' },
    { stamp: 'T3', text: '' },
  ];

  test('is the same however the engine splits it', async () => {
    expect(await read([whole])).toEqual(lines);
    for (let at = 1; at < whole.length; at++) {
      expect(await read([whole.subarray(0, at), whole.subarray(at)])).toEqual(lines);
    }
  });

  test('has long lines joined, even with the other stream in between', async () => {
    const chunks = [frame(1, 'T1 a long '), frame(2, 'T2 other\n'), frame(1, 'T3 line\n')];
    expect(await read(chunks)).toEqual([
      { stamp: 'T2', text: 'other' },
      { stamp: 'T1', text: 'a long line' },
    ]);
  });

  test("doesn't block the event loop if a lot of it arrives at once", async () => {
    const flood = Buffer.concat(Array(10_000).fill(frame(1, 'T1 x\n')));
    const turn = vi.fn();
    setImmediate(turn);
    expect(await read([flood])).toHaveLength(10_000);
    expect(turn).toHaveBeenCalled();
  });

  test('includes an unfinished last line', async () => {
    expect(await read([frame(1, 'T1 cut off')])).toEqual([{ stamp: 'T1', text: 'cut off' }]);
  });
});

test('following ends if the signal aborts while the stream is being opened', async () => {
  const abort = new AbortController();
  const stream = new PassThrough();
  const container = {
    logs: async ({ follow = false }) => (follow ? stream : Buffer.alloc(0)),
  } as unknown as Dockerode.Container;
  const first = followLog(container, {}, abort.signal).next();
  abort.abort();
  expect(await first).toMatchObject({ done: true });
  expect(stream.destroyed).toBe(true);
});

test.for([
  { read: readLog, lines: 300, first: 'xxx' },
  { read: readLog, lines: 5_000, first: LOG_MIGHT_BE_CUT },
  { read: (container: Dockerode.Container) => readNewest(container, ''), lines: 300, first: 'xxx' },
  { read: (container: Dockerode.Container) => readNewest(container, ''), lines: 5_000, first: LOG_WAS_CUT },
])('a log of $lines long lines begins with $first', async ({ read, lines, first }) => {
  const frames = Array(lines).fill(frame(1, `T1 ${'x'.repeat(1_000)}\n`));
  const logs = async ({ tail = lines }) => Buffer.concat(frames.slice(-tail));
  expect((await read({ logs } as unknown as Dockerode.Container))[0]?.text).toContain(first);
});
