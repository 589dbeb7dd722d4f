import { readFile, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { compileWithCache } from '../../../../../src/machine/bundle/code-cache.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

let file: string;
let cache: string;

beforeEach(async () => {
  const folder = await temporaryFolder();
  file = join(folder, 'script.js');
  cache = join(folder, 'cache', 'script');
  await writeFile(file, '(() => "first")()');
});

function run(cacheFile = cache): unknown {
  const { script, save } = compileWithCache(file, cacheFile);
  const value = script.runInThisContext();
  save();
  return value;
}

test('a cache that fits is used, and not written again', async () => {
  run();
  const { ino } = await stat(cache);
  expect(compileWithCache(file, cache).script.cachedDataRejected).toBe(false);
  expect(run()).toBe('first');
  expect((await stat(cache)).ino).toBe(ino);
});

test("an edit counts even if the script's length stays the same", async () => {
  run();
  await writeFile(file, '(() => "other")()');
  expect(compileWithCache(file, cache).script.cachedDataRejected, 'V8 never gets it').toBeUndefined();
  expect(run()).toBe('other');
});

test.each([
  ['empty', () => Buffer.alloc(0)],
  ['cut off', (bytes: Buffer) => bytes.subarray(0, 100)],
  ['overwritten', (bytes: Buffer) => bytes.fill(7, 60, 120)],
])('a cache that is %s is replaced', async (_how, damage) => {
  run();
  await writeFile(cache, damage(await readFile(cache)));
  expect(compileWithCache(file, cache).script.cachedDataRejected, 'V8 never gets it').toBeUndefined();
  expect(run()).toBe('first');
  expect(compileWithCache(file, cache).script.cachedDataRejected).toBe(false);
});

test("a cache that can't be written isn't an error", () => {
  expect(run(join(file, 'below-a-file'))).toBe('first');
});
