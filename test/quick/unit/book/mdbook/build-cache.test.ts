import { truncate } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { BuildCache } from '../../../../../src/book/mdbook/build-cache.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

test('a result is reused until its source or its code changes, or its file is damaged', async () => {
  const folder = join(await temporaryFolder(), 'new');
  let made = 0;
  const build = async (code: string, source: string) => {
    const cache = new BuildCache(folder, code);
    const result = await cache.get('page', source, async () => ++made);
    cache.save();
    return result;
  };
  expect([await build('a', 'x'), await build('a', 'x')]).toEqual([1, 1]);
  expect([await build('a', 'y'), await build('b', 'y')]).toEqual([2, 3]);
  await truncate(join(folder, 'page'), 5);
  expect([await build('b', 'y'), await build('b', 'y')]).toEqual([4, 4]);
});
