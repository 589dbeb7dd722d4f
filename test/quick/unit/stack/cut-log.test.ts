import { appendFile, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cutLog, LOG_WAS_CUT } from '../../../../src/stack/cut-log.ts';
import { ProcessRuntime } from '../../../../src/stack/process/runtime.ts';
import type { LogLine } from '../../../../src/stack/runtime.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const LIMIT = 1_000;

const OLD = 'an old line\n'.repeat(100);

async function nodeWithLog(content: string): Promise<{ runtime: ProcessRuntime; log: string }> {
  const home = await temporaryFolder();
  const log = join(home, 'logs', 'node1.log');
  await mkdir(join(home, 'logs'));
  await writeFile(log, content);
  return { runtime: new ProcessRuntime(home), log };
}

test('a log is cut only if it is over the limit, and keeps whole lines', async () => {
  const { log } = await nodeWithLog(`${OLD}grün\n`);
  cutLog(log, 2 * LIMIT);
  expect(await readFile(log, 'utf8')).toBe(`${OLD}grün\n`);
  cutLog(log, LIMIT);
  const [heading, ...lines] = (await readFile(log, 'utf8')).split('\n');
  expect(heading).toContain(LOG_WAS_CUT);
  expect(lines).toEqual([...Array(41).fill('an old line'), 'grün', '']);
});

test('a mark stays right through several cuts', async () => {
  const { runtime, log } = await nodeWithLog('');
  const first = await runtime.markLog('node1');
  for (let cuts = 0; cuts < 3; cuts++) {
    await appendFile(log, OLD);
    const mark = await runtime.markLog('node1');
    await appendFile(log, 'before the cut\n');
    cutLog(log, LIMIT);
    const later = await runtime.markLog('node1');
    await appendFile(log, 'after it\n');
    expect(await runtime.printedSince('node1', mark)).toEqual(['before the cut', 'after it']);
    expect(await runtime.printedSince('node1', later)).toEqual(['after it']);
  }
  expect(new Set(await runtime.printedSince('node1', first))).toEqual(
    new Set(['an old line', 'before the cut', 'after it']),
  );
});

test('lines keep their times', async () => {
  const { runtime, log } = await nodeWithLog(`${OLD}new\n`);
  await writeFile(`${log}.times`, `${OLD.length} 1000\n${OLD.length + 4} 2000\n`);
  cutLog(log, LIMIT);
  const lines: LogLine[] = [];
  for await (const line of runtime.logs('node1', {})) lines.push(line);
  expect(lines.slice(-2)).toMatchObject([
    { text: 'an old line', at: 1000 },
    { text: 'new', at: 2000 },
  ]);
});

test('a follower gets each line once, including those that it had yet to read', async () => {
  const { runtime, log } = await nodeWithLog(`${OLD}first\n`);
  const stop = new AbortController();
  const seen: string[] = [];
  for await (const { text } of runtime.logs('node1', { follow: true, tail: 1, signal: stop.signal })) {
    seen.push(text);
    if (seen.length > 1) stop.abort();
    await appendFile(log, 'second\n');
    cutLog(log, LIMIT);
  }
  expect(seen).toEqual(['first', 'second']);
});
