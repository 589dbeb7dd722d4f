import { expect, test } from 'vitest';
import { findingsIn } from '../../support/doctor-command.ts';
import { dsc } from '../../support/dsc.ts';
import { madeUpNodes } from '../../support/running-nodes.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test("doctor undoes the faults that were left behind, and keeps the nodes' data", async () => {
  const { course, run, faults, withData } = await madeUpNodes('3');
  await run('chaos isolate node3');
  await run('chaos kill node2');
  const { Faults, Docker } = await findingsIn(course);
  expect(Faults).toMatchObject({
    text: 'undone: node3 isolated. still in force: node2 killed',
    fix: 'dsc chaos restart',
  });
  expect(Docker!.text).toContain('it builds and runs images');
  expect(await faults()).toEqual(['node2 killed']);
  expect(withData()).toEqual(['node1', 'node2', 'node3']);
});

test("without Docker or a course, it says what to do, with a command that works outside a course's folder", async () => {
  const folder = await temporaryFolder();
  const { stdout } = await dsc(['doctor'], folder, { DOCKER_HOST: `unix://${folder}/none` });
  expect(stdout).toMatch(/• Docker +no engine is responding.*local processes instead/);
  expect(stdout).toMatch(/• Course +no course folder here\n +node .*dsc\.js'? start session-1/);
});
