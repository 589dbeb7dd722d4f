import { cp, mkdir, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import { expect, onTestFinished, test, vi } from 'vitest';
import { recordedServer, recordServer } from '../../../../../src/book/server/served-book.ts';
import { stateFolder } from '../../../../../src/course/workspace/workspace.ts';
import { cacheFolder } from '../../../../../src/machine/files/cache-folder.ts';
import { readCache, readRecord, withChecksum } from '../../../../../src/machine/files/json-file.ts';
import { withLock } from '../../../../../src/machine/files/lock.ts';
import { readRunFile, runFile, runsFolder } from '../../../../../src/observe/recording/run-file.ts';
import { listRuns } from '../../../../../src/observe/recording/runs.ts';
import { readResults } from '../../../../../src/session/saved-results.ts';
import { Faults } from '../../../../../src/stack/faults/faults.ts';
import { LedgerFile } from '../../../../../src/stack/faults/ledger-file.ts';
import { ProcessRuntime } from '../../../../../src/stack/process/runtime.ts';
import { registeredStacks } from '../../../../../src/stack/registry.ts';
import { Stack } from '../../../../../src/stack/stack.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

/** What files can contain after a crash, a full disk, or a merge. */
const DAMAGED = [
  '',
  '{"format":2,"fol',
  'null',
  '7',
  '[]',
  '[7]',
  '[{}]',
  '{}',
  '{"pid":1,"url":3}',
  '\0\0\0',
];

test.each([
  ['{"rows":[{"points":"7"}]}', `The field "rows.0.points" has to be a number, but it's "7".`],
  ['{}', 'The field "rows" is missing.'],
  ['{"rows":[],\n}', 'line 2'],
])('%j is a missing cache, but a damaged record', async (text, why) => {
  const file = join(await temporaryFolder(), 'a.json');
  const schema = v.object({ rows: v.array(v.object({ points: v.number() })) });
  const read = () => readRecord(file, schema, { code: 'damaged' });
  expect(await read()).toBeUndefined();
  await writeFile(file, '\ufeff{"rows":[]}', 'utf16le');
  expect(await read()).toEqual({ rows: [] });
  await writeFile(file, text);
  expect(await readCache(file, schema)).toBeUndefined();
  await expect(read()).rejects.toMatchObject({
    message: expect.stringContaining(file),
    why: expect.stringContaining(why),
  });
});

test.each(DAMAGED)('a file with %j counts as missing', async (text) => {
  const workspace = await temporaryFolder();
  const home = stateFolder(workspace);
  await mkdir(home);
  for (const name of ['stack.json', 'faults.json', 'results.json', 'book.json']) {
    await writeFile(join(home, name), text);
  }
  await writeFile(join(workspace, '.dsc.lock'), text);
  const runtime = new ProcessRuntime(home);
  expect(await Stack.open(home, () => runtime)).toBeUndefined();
  expect(await new Faults(runtime, undefined, [], new LedgerFile(home), async () => {}).ledger()).toEqual([]);
  expect(await readResults(workspace)).toBeUndefined();
  expect(await recordedServer(workspace)).toBeUndefined();
  expect(await withLock(workspace, 'verify', async () => 'done')).toBe('done');
});

test('damaged lines of a recording are skipped', async () => {
  const workspace = await temporaryFolder();
  await mkdir(runsFolder(workspace), { recursive: true });
  const note = { type: 'note', at: 1, text: 'a' };
  const edited = withChecksum(note).replace('"a"', '7');
  const lines = [edited, 'null', '[]', '{"type":"verify","at":1}', '{"type":"no', withChecksum(note), ''];
  await writeFile(runFile(workspace, 'a'), lines.join('\n'));
  expect(await readRunFile(workspace, 'a')).toEqual([note]);
  expect(await listRuns(workspace)).toEqual([]);
});

test('a damaged entry in the registry of stacks is removed', async () => {
  vi.stubEnv('XDG_CACHE_HOME', await temporaryFolder());
  onTestFinished(() => void vi.unstubAllEnvs());
  await mkdir(cacheFolder('stacks'), { recursive: true });
  await writeFile(cacheFolder('stacks', 'dsc-1.json'), '{"project":"dsc-2"}');
  expect(await registeredStacks()).toEqual([]);
  expect(await readdir(cacheFolder('stacks'))).toEqual([]);
});

test("a copied folder doesn't use the original's book server", async () => {
  const folder = await temporaryFolder();
  const [original, copy] = [join(folder, 'original'), join(folder, 'copy')];
  await mkdir(stateFolder(original), { recursive: true });
  const server = { url: 'http://127.0.0.1:1', pid: 1 };
  await recordServer(original, server);
  await cp(original, copy, { recursive: true });
  expect(await recordedServer(original)).toMatchObject(server);
  expect(await recordedServer(copy)).toBeUndefined();
});
