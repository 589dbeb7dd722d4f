import { join } from 'node:path';
import { execa } from 'execa';
import { afterEach, expect, test, vi } from 'vitest';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const ITEMS = [...'abcdefg'];

/** Takes a third of the items, as a new process with these variables would. */
async function third(variables: Record<string, string>) {
  for (const [name, value] of Object.entries({ DSC_SHARD: '', ...variables })) vi.stubEnv(name, value);
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  vi.resetModules();
  const { shareOf } = await import('../../../../accuracy/shard.ts');
  return { items: shareOf(ITEMS, 3).join(''), printed: log.mock.lastCall?.[0] };
}

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

test('consecutive shards get every item between them', async () => {
  const shares = [];
  for (const shard of ['30', '31', '32']) shares.push((await third({ DSC_SHARD: shard })).items);
  expect(shares).toEqual(['adg', 'be', 'cf']);
});

test("the commit's hash chooses the share, and the number that's printed chooses it again", async () => {
  const cwd = await temporaryFolder();
  const author = ['-c', 'user.name=test', '-c', 'user.email=test@example.com', '-c', 'commit.gpgSign=false'];
  await execa('git', ['init'], { cwd });
  await execa('git', [...author, 'commit', '--allow-empty', '--message', 'Start'], { cwd });
  const hash = (await execa('git', ['rev-parse', 'HEAD'], { cwd })).stdout.slice(0, 5);
  const shard = String(Number.parseInt(hash, 16));
  const { items, printed } = await third({ GIT_DIR: join(cwd, '.git') });
  expect(printed).toBe(`DSC_SHARD=${shard} (from commit ${hash})`);
  expect((await third({ DSC_SHARD: shard })).items).toBe(items);
});

test('without git, the shard is 0', async () => {
  expect(await third({ PATH: '' })).toEqual({
    items: 'adg',
    printed: "DSC_SHARD=0 (git doesn't know the commit)",
  });
});

test("a shard that isn't a number is an error, rather than a share with nothing in it", async () => {
  await expect(third({ DSC_SHARD: '1/4' })).rejects.toThrow('must be a whole number');
});
