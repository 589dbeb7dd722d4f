import { copyFile, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { rememberInstallation } from '../../../../../src/course/workspace/dsc-command.ts';
import { packagePath } from '../../../../../src/machine/package-root.ts';
import { writeTree } from '../../../../support/course-fixture.ts';
import { smallDsc } from '../../../../support/small-dsc.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

/** A clone of dsc, with one course folder in it and another next to it. */
async function clone(folderVersion = '1.9.0') {
  const folder = await temporaryFolder();
  const dsc = join(folder, "somebody's clone");
  await writeTree(dsc, smallDsc('1.10.0'));
  const beside = join(folder, 'a course');
  for (const workspace of [join(dsc, 'course'), beside]) {
    await writeTree(workspace, {
      'package.json': '{ "type": "module" }',
      'dsc.json': JSON.stringify({ dsc: { version: folderVersion, from: 'unknown' } }),
      '.dsc/installation.json': 'damaged',
    });
    await copyFile(packagePath('bin', 'run-dsc.js'), join(workspace, 'run-dsc.js'));
    await rememberInstallation(workspace, dsc);
  }
  return { folder, dsc, beside };
}

function call(workspace: string, words = ['call', '{"a": 1}']) {
  return execa(process.execPath, [join(workspace, 'run-dsc.js'), ...words], { reject: false });
}

test("a course's dsc command finds a renamed clone", async () => {
  const { folder, dsc, beside } = await clone();
  const ran = (root: string) => ({ stdout: `1.10.0 in ${root}: call {"a": 1}`, exitCode: 0 });
  expect(await call(join(dsc, 'course'))).toMatchObject(ran(dsc));
  expect(await call(beside)).toMatchObject(ran(dsc));
  const renamed = join(folder, 'renamed');
  await writeTree(join(folder, 'another clone'), smallDsc('1.10.0'));
  await rename(dsc, renamed);
  expect(await call(join(renamed, 'course'))).toMatchObject(ran(renamed));
  expect(await call(beside)).toMatchObject(ran(renamed));
  await rename(join(renamed, 'course'), join(folder, 'moved out'));
  expect(await call(join(folder, 'moved out'))).toMatchObject(ran(renamed));
});

test("a course's dsc command says what to do if it can't get dsc again", async () => {
  const { dsc, beside } = await clone();
  await rm(dsc, { recursive: true });
  expect(await call(beside)).toMatchObject({
    exitCode: 3,
    stderr: expect.stringMatching(/needs dsc 1\.9\.0.*Why: .*Fix: /s),
  });
  expect(JSON.parse((await call(beside, ['list', '--json'])).stderr).error.code).toBe('dsc-missing');
});

test("a course's dsc command doesn't run a dsc that's older than the folder", async () => {
  const { beside } = await clone('2.0.0');
  expect(await call(beside)).toMatchObject({ exitCode: 3, stdout: '' });
});

test("a course's dsc command names a conflict that keeps it from finding dsc", async () => {
  const { beside } = await clone();
  await rm(join(beside, '.dsc'), { recursive: true });
  await writeTree(beside, { 'dsc.json': '{\n<<<<<<< HEAD\n' });
  expect((await call(beside)).stderr).toContain('dsc.json has a merge conflict');
});
