import { mkdir, readdir, stat, utimes, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import {
  cacheFolder,
  cacheFolders,
  cacheNotice,
  createCodeFolder,
} from '../../../../../src/machine/files/cache-folder.ts';
import { userName } from '../../../../../src/machine/this-user.ts';
import { registeredStacks, registerStack, unregisterStack } from '../../../../../src/stack/registry.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

let home: string;
let replacement: string;

beforeEach(async () => {
  home = await temporaryFolder();
  vi.stubEnv('HOME', home);
  vi.stubEnv('TMPDIR', await temporaryFolder());
  onTestFinished(() => void vi.unstubAllEnvs());
  replacement = join(process.env.TMPDIR!, `dsc-${userName()}`);
});

test('the cache follows the XDG specification, which ignores an empty or relative XDG_CACHE_HOME', () => {
  for (const value of [undefined, '', 'relative/path']) {
    vi.stubEnv('XDG_CACHE_HOME', value);
    expect(cacheFolder('stacks')).toBe(join(home, '.cache', 'dsc', 'stacks'));
  }
  vi.stubEnv('XDG_CACHE_HOME', join(home, 'elsewhere'));
  expect(cacheFolder('stacks')).toBe(join(home, 'elsewhere', 'dsc', 'stacks'));
  expect(cacheNotice()).toBeUndefined();
});

test("if the cache isn't writable, dsc uses a private folder, and says so once", async () => {
  await writeFile(join(home, 'file'), '');
  vi.stubEnv('XDG_CACHE_HOME', join(home, 'file'));
  expect(cacheFolder('stacks')).toBe(join(replacement, 'stacks'));
  expect((await stat(replacement)).mode & 0o777).toBe(0o700);
  expect(cacheNotice()).toBe(
    `${join(home, 'file', 'dsc')} isn't writable, so dsc keeps its cache in ${replacement}.`,
  );
});

test('a stack is found in either cache', async () => {
  vi.stubEnv('XDG_CACHE_HOME', '');
  await registerStack({ project: 'before', home, runtime: 'process' });
  await mkdir(join(replacement, 'stacks'), { recursive: true });
  const [, other] = cacheFolders('stacks', 'since.json');
  await writeFile(other!, JSON.stringify({ ...(await registeredStacks())[0], project: 'since' }));
  expect((await registeredStacks()).map(({ project }) => project)).toEqual(['before', 'since']);
  await unregisterStack('since');
  expect((await registeredStacks()).map(({ project }) => project)).toEqual(['before']);
});

test('folders for code that a crash left behind are removed, but not those that might be in use', async () => {
  vi.stubEnv('XDG_CACHE_HOME', '');
  const [abandoned, inUse] = [createCodeFolder('a'), createCodeFolder('b')];
  await utimes(abandoned, 0, 0);
  const latest = createCodeFolder('c');
  expect((await readdir(cacheFolder('code'))).sort()).toEqual([basename(inUse), basename(latest)]);
});
