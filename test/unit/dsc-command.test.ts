import { chmod, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { writeDscCommand } from '../../src/course/workspace/dsc-command.ts';
import { writeTree } from '../support/course-fixture.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

/** A clone of dsc whose Node prints its arguments. One course folder is in the clone, another next to it. */
async function clone() {
  const folder = await temporaryFolder();
  const dsc = join(folder, "somebody's clone");
  const node = join(dsc, 'node_modules/.bin/node');
  await writeTree(dsc, {
    'bin/dsc.js': '',
    'package.json': '{\n  "name": "dsc"\n}\n',
    'node_modules/.bin/node': '#!/bin/sh\necho "$0" "$@"\n',
  });
  await chmod(node, 0o755);
  const beside = join(folder, 'a course');
  for (const workspace of [join(dsc, 'course'), beside]) await writeDscCommand(workspace, dsc, node);
  return { folder, dsc, beside };
}

function call(workspace: string) {
  return execa(join(workspace, 'node_modules/.bin/dsc'), ['call', '{"a": 1}'], { cwd: '/', reject: false });
}

test("a course's dsc command finds a renamed clone", async () => {
  const { folder, dsc, beside } = await clone();
  const ran = (root: string) => ({
    stdout: `${root}/node_modules/.bin/node ${root}/bin/dsc.js call {"a": 1}`,
    exitCode: 0,
  });
  expect(await call(join(dsc, 'course'))).toMatchObject(ran(dsc));
  expect(await call(beside)).toMatchObject(ran(dsc));
  const renamed = join(folder, 'renamed');
  await rename(dsc, renamed);
  expect(await call(join(renamed, 'course'))).toMatchObject(ran(renamed));
  expect(await call(beside)).toMatchObject(ran(renamed));
  await rename(join(renamed, 'course'), join(folder, 'moved out'));
  expect(await call(join(folder, 'moved out'))).toMatchObject(ran(renamed));
});

test("a course's dsc command says where dsc was if it's gone", async () => {
  const { dsc, beside } = await clone();
  await rm(dsc, { recursive: true });
  expect(await call(beside)).toMatchObject({ exitCode: 3, stderr: expect.stringContaining(dsc) });
});
