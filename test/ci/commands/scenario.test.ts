import { expect, test } from 'vitest';
import { writeTree } from '../../support/course-fixture.ts';
import { json } from '../../support/dsc.ts';
import type { ScenarioOutput } from '../../support/outputs.ts';
import { madeUpNodes } from '../../support/running-nodes.ts';
import { SEND, scenarioOf } from '../../support/scenario-command.ts';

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

test('--live plays on the running nodes, and undoes its faults except kills', async () => {
  const { course, run, report, faults } = await madeUpNodes('1');
  report('node3', () => ({ mood: 'alive' }));
  await writeTree(course, { 'steps.txt': 'call node3 GET /health\nisolate node1\nkill node2' });
  const { stdout, exitCode } = await run('scenario steps.txt --live');
  expect(stdout).toMatch(/→ 200 .*alive.*killed nodes stay dead/s);
  expect(exitCode).toBe(0);
  expect(await faults()).toEqual(['node2 killed']);
});
