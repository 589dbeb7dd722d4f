import { appendFile, rm, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { MAX_LINES, newestLines } from '../../../../../src/machine/files/newest-lines.ts';
import { type FollowedLine, followFile } from '../../../../../src/stack/process/follow-file.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

async function logFile(content: string): Promise<string> {
  const file = join(await temporaryFolder(), 'log');
  await writeFile(file, content);
  return file;
}

const numbered = (count: number) => Array.from({ length: count }, (_, at) => `line ${at}\n`).join('');

test('the last lines of a file, and later ones', async () => {
  const file = await logFile(numbered(20_000));
  const stop = new AbortController();
  const lines: string[] = [];
  for await (const { text } of followFile(file, { follow: true, tail: 2, signal: stop.signal })) {
    lines.push(text);
    if (lines.length === 2) await appendFile(file, 'the end\n');
    if (text === 'the end') stop.abort();
  }
  expect(lines).toEqual(['line 19998', 'line 19999', 'the end']);
});

test.each([
  ['all of a short file', 'a\nb\n', 5, ['a', 'b']],
  ['none', 'a\nb\n', 0, []],
  ['none of an empty file', '', 3, []],
])('the last lines: %s', async (_name, content, tail, expected) => {
  const lines: string[] = [];
  for await (const { text } of followFile(await logFile(content), { tail })) lines.push(text);
  expect(lines).toEqual(expected);
});

test('reading ends even if the file grows faster', async () => {
  const file = await logFile(numbered(100));
  let count = 0;
  for await (const _line of followFile(file, {})) {
    count++;
    await appendFile(file, numbered(2));
  }
  expect(count).toBe(100);
});

test('a slow reader skips to the newest lines, and says so', async () => {
  const file = await logFile('first\n');
  const stop = new AbortController();
  const lines: FollowedLine[] = [];
  for await (const line of followFile(file, { follow: true, signal: stop.signal })) {
    lines.push(line);
    if (line.text === 'first') await appendFile(file, `${numbered(200_000)}last\n`);
    if (line.text === 'last') stop.abort();
  }
  expect(lines.length).toBeLessThan(20_000);
  expect(lines.flatMap(({ afterGap }, index) => (afterGap ? index : []))).toEqual([1]);
  expect(lines[1]!.text).toMatch(/^line \d+$/);
});

test('reading continues at the start of a log that was emptied', async () => {
  const file = await logFile('before\n');
  const stop = new AbortController();
  const lines: string[] = [];
  for await (const { text } of followFile(file, { follow: true, signal: stop.signal })) {
    lines.push(text);
    if (text === 'after') stop.abort();
    await truncate(file);
    if (text === 'before') await appendFile(file, 'after\n');
  }
  expect(lines).toEqual(['before', 'after']);
});

test('if there was a lot of output since a mark, only the newest lines are returned', async () => {
  const file = await logFile('old\nnew\nnewer');
  expect(await newestLines(file, 4)).toEqual(['new', 'newer']);
  expect(await newestLines(file, 4, 8)).toEqual(['newer']);
  // The file has been emptied since the mark was taken.
  expect(await newestLines(file, 1_000)).toEqual(['old', 'new', 'newer']);
  await appendFile(file, '\n'.repeat(2 * MAX_LINES));
  expect((await newestLines(file)).length).toBe(MAX_LINES);
  await rm(file);
  expect(await newestLines(file)).toEqual([]);
});
