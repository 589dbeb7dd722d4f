import { expect, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { ScenarioOutput } from '../../support/outputs.ts';
import { madeUpNodes } from '../../support/running-nodes.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const SEND = 'call node1 POST /send to=node2 type=echo data=hi';

/** @returns a function that plays these steps on a correct session 1, from the subfolder that has their file */
async function scenarioOf(...steps: string[]) {
  const course = await courseIn(await temporaryFolder(), '1');
  await writeSolution(course, 1);
  await writeTree(course, { 'mine/steps.txt': steps.join('\n') });
  return (...options: string[]) => dsc(['scenario', 'steps.txt', ...options], `${course}/mine`);
}

test('scenario shows the result of each step, and repeats a run unless the seed changes', async () => {
  const play = await scenarioOf(SEND, 'kill node2', 'call node2 GET /health');
  const { stdout, exitCode } = await play();
  expect(exitCode).toBe(0);
  expect(stdout).toMatch(/1 {2}call node1 .*\n +→ 200 .*reply: "hi"/);
  expect(stdout).toMatch(/node2 dead.*\n 3 {2}call node2 GET \/health\n +→ no response/);

  // The response has a random id.
  const response = async (seed: string) =>
    json<ScenarioOutput>(await play('--seed', seed, '--json')).steps[1]!.result;
  expect(stdout).toContain(await response('1'));
  expect(stdout).not.toContain(await response('2'));
});

test("if what a step waits for never happens, the run doesn't count as a success", async () => {
  const play = await scenarioOf('wait for message node2 node3');
  expect(await play()).toMatchObject({
    exitCode: 5,
    stdout: expect.stringContaining('a message that never came'),
  });
});

test("a wrong line, and a file that doesn't exist, are explained", async () => {
  const play = await scenarioOf(SEND, 'kill node9');
  expect(await play()).toMatchObject({ exitCode: 2, stderr: expect.stringMatching(/steps\.txt.*2.*node9/s) });
  const course = await courseIn(await temporaryFolder(), '1');
  expect((await dsc(['scenario', 'nothing.txt'], course)).stderr).toContain('no file called nothing.txt');
});

test('--live plays on the running nodes, and undoes its faults except kills', async () => {
  const { course, run, report, faults } = await madeUpNodes('1');
  report('node3', () => ({ mood: 'alive' }));
  await writeTree(course, { 'steps.txt': 'call node3 GET /health\nisolate node1\nkill node2' });
  const { stdout, exitCode } = await run('scenario steps.txt --live');
  expect(stdout).toMatch(/→ 200 .*alive.*killed nodes stay dead/s);
  expect(exitCode).toBe(0);
  expect(await faults()).toEqual(['node2 killed']);
});
