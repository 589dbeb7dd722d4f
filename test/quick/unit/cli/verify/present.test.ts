import { lstat, readdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { prepareReport, writeReport } from '../../../../../src/cli/verify/present.ts';
import { isWindows } from '../../../../../src/machine/system.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

test("a run that ends early leaves no file behind, and no older run's report", async () => {
  const folder = await temporaryFolder();
  const file = join(folder, 'report.xml');
  await prepareReport(file);
  expect(await readdir(folder)).toEqual([]);
  await writeReport(file, 'passed');
  await prepareReport(file);
  expect(await readFile(file, 'utf8')).toBe('');
});

test("a report doesn't replace a folder", async () => {
  await expect(prepareReport(await temporaryFolder())).rejects.toMatchObject({ code: 'output-is-folder' });
});

test.runIf(!isWindows)("a report doesn't replace a link, such as a redirected /dev/stdout", async () => {
  const folder = await temporaryFolder();
  const file = join(folder, 'report.xml');
  const link = join(folder, 'stdout');
  await writeFile(file, '');
  await symlink(file, link);
  await prepareReport(link);
  await writeReport(link, 'passed');
  expect((await lstat(link)).isSymbolicLink()).toBe(true);
  expect(await readFile(file, 'utf8')).toBe('passed');
});

test.runIf(!isWindows)(
  'a report can go to a stream, although no file can be created next to it',
  async () => {
    await expect(prepareReport('/dev/fd/1')).resolves.toBeUndefined();
  },
);
