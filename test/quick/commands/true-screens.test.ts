import { expect, test } from 'vitest';
import { readProgress } from '../../../src/course/workspace/progress.ts';
import { dsc } from '../../support/dsc.ts';
import { madeUpNodes } from '../../support/running-nodes.ts';

test('a mistyped setting leaves the session as it was', async () => {
  const { course, run } = await madeUpNodes('1');
  expect(await run('start 3 --set MODEE=ap')).toMatchObject({ exitCode: 2 });
  expect((await readProgress(course)).session).toBe(1);
  expect((await run('status')).stdout).toMatch(/^Session 1: /);
});

test.each(['stop', 'start', 'next'])('the help of %s says what happens to the data', async (command) => {
  const { stdout } = await dsc([command, '--help'], '.');
  expect(stdout.replace(/\s+/g, ' ')).toMatch(/data and settings stay|with their data and settings/);
});
