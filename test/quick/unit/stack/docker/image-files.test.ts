import { createReadStream } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { expect, test, vi } from 'vitest';
import { filesBelow, tarOf } from '../../../../../src/stack/docker/image-files.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

vi.mock('node:fs', async (original) => {
  const fs = await original<typeof import('node:fs')>();
  return { ...fs, createReadStream: vi.fn(fs.createReadStream) };
});

test('an archive closes every file that it opens, even an empty one', async () => {
  const folder = await temporaryFolder();
  await writeFile(join(folder, '.keep'), '');
  await writeFile(join(folder, 'main.ts'), 'some code');
  const archive = await buffer(tarOf(await filesBelow(folder, '', () => false)));
  expect(archive.toString()).toMatch(/\.keep.*main\.ts.*some code/s);
  const streams = vi.mocked(createReadStream).mock.results.map(({ value }) => value);
  expect(streams).not.toEqual([]);
  await expect.poll(() => streams.every(({ closed }) => closed)).toBe(true);
});
