import { mkdir, readdir, rm, symlink, truncate, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { MDBOOK_DOWNLOAD } from '../../../../../src/book/mdbook/find-mdbook.ts';
import { cacheFolder } from '../../../../../src/machine/files/cache-folder.ts';
import { markNeededBy, markUsed, pin, pruneCache } from '../../../../../src/machine/files/prune-cache.ts';
import { environmentName } from '../../../../../src/machine/python.ts';
import { environmentsInUse, recordEnvironment } from '../../../../../src/stack/process/environments.ts';
import { registerStack, unregisterStack } from '../../../../../src/stack/registry.ts';
import { dsc } from '../../../../support/dsc.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

beforeEach(async () => {
  vi.stubEnv('XDG_CACHE_HOME', await temporaryFolder());
  vi.stubEnv('TMPDIR', await temporaryFolder());
  onTestFinished(() => void vi.unstubAllEnvs());
});

async function lastUsed(path: string, daysAgo: number): Promise<string> {
  const then = new Date(Date.now() - daysAgo * 24 * 3_600_000);
  await utimes(path, then, then);
  return path;
}

async function download(name: string, daysAgo: number): Promise<string> {
  await mkdir(cacheFolder(name, 'lib'), { recursive: true });
  return lastUsed(cacheFolder(name), daysAgo);
}

async function compiled(name: string, daysAgo: number, megabytes = 0): Promise<void> {
  const file = cacheFolder('compiled', 'v24', name);
  await mkdir(join(file, '..'), { recursive: true });
  await writeFile(file, '');
  await truncate(file, megabytes * 2 ** 20);
  await lastUsed(file, daysAgo);
}

const downloads = async () => (await readdir(cacheFolder())).filter((name) => name.includes('-')).sort();

test('a command removes downloads that have gone unused for months, and nothing else', async () => {
  await download('python-0a', 200);
  await download('mdbook-0.4.0', 200);
  await download('python-0b', 60);
  await markUsed(await download('python-0c', 200));
  await download('someone-elses', 200);
  expect((await dsc(['list'], await temporaryFolder())).exitCode).toBe(0);
  expect(await downloads()).toEqual(['python-0b', 'python-0c', 'someone-elses']);
});

test('the environment for a requirements.txt goes a day after no such file needs it', async () => {
  const folder = await temporaryFolder();
  const need = async (list: string, name: string | undefined, daysAgo = 2) => {
    await writeFile(join(folder, list), '');
    await markNeededBy(join(folder, list), name && (await download(name, daysAgo)));
  };
  await need('changed', 'python-0a-01');
  await need('changed', 'python-0a-02', 0);
  await need('changed', 'python-0a-03', 200);
  await need('shared', 'python-0a-04');
  await need('emptied', 'python-0a-04');
  await need('emptied', 'python-0a-05');
  await need('emptied', undefined);
  await need('deleted', 'python-0a-06');
  await rm(join(folder, 'deleted'));
  await pruneCache(environmentsInUse);
  expect(await downloads()).toEqual(['python-0a-02', 'python-0a-03', 'python-0a-04']);
});

test('a pinned environment stays, and a link stays as long as its target does', async () => {
  await pin(await download('python-0a', 0));
  await symlink(await lastUsed(cacheFolder('python-0a'), 900), cacheFolder('python-0a-01'));
  await symlink(await download('python-0b', 900), cacheFolder('python-0b-01'));
  await pruneCache(environmentsInUse);
  expect(await downloads()).toEqual(['python-0a', 'python-0a-01']);
});

test('an environment stays until the stack that uses it is stopped', async () => {
  const home = await temporaryFolder();
  await symlink(await download('python-0a', 200), cacheFolder('python-0a-01'));
  await registerStack({ project: 'old', home, runtime: 'process' });
  await recordEnvironment(home, cacheFolder('python-0a-01'));
  await pruneCache(environmentsInUse);
  expect(await downloads()).toEqual(['python-0a', 'python-0a-01']);

  await unregisterStack('old');
  await pruneCache(environmentsInUse);
  expect(await downloads(), 'it has run within the last hour').toHaveLength(2);
  await lastUsed(cacheFolder('pruned'), 1);
  await pruneCache(environmentsInUse);
  expect(await downloads()).toEqual([]);
});

test.each([
  { limit: 'age', daysAgo: 40, megabytes: 0 },
  { limit: 'size', daysAgo: 2, megabytes: 60 },
])(
  'compiled code has a limit on its $limit, and what was used last stays',
  async ({ daysAgo, megabytes }) => {
    await compiled('older', daysAgo, megabytes);
    await compiled('newer', 1, megabytes);
    await pruneCache(environmentsInUse);
    expect(await readdir(cacheFolder('compiled', 'v24'))).toEqual(['newer']);
  },
);

test('what this version needs stays, however long it goes unused', async () => {
  const needed = [MDBOOK_DOWNLOAD, environmentName()];
  for (const name of needed) await download(name, 900);
  await dsc(['list'], await temporaryFolder());
  expect(await downloads()).toEqual(needed);
});

test.each(['compiled', 'compiled/v24'])(
  "if %s is a link, the files behind it aren't touched",
  async (path) => {
    const elsewhere = await temporaryFolder();
    await writeFile(join(elsewhere, 'old'), '');
    await lastUsed(join(elsewhere, 'old'), 40);
    await mkdir(cacheFolder(path, '..'), { recursive: true });
    await symlink(elsewhere, cacheFolder(path), 'junction');
    await pruneCache(environmentsInUse);
    expect(await readdir(elsewhere)).toEqual(['old']);
  },
);
