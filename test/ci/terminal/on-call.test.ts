import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { loadIncident } from '../../../src/course/incidents/incidents.ts';
import { codeVersion } from '../../../src/stack/code-version.ts';
import type { BrokenProperty } from '../../../src/verify/outcome.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc, json, spawnDsc } from '../../support/dsc.ts';
import { fix, reproduce } from '../../support/incidents.ts';
import type { ListOutput, ScenarioOutput, VerifyOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { dscInTerminal } from '../../support/terminal.ts';

test("the loop leads from a ticket to its postmortem, and leaves the learner's code alone", async () => {
  const course = await temporaryFolder();
  await courseIn(course, '4');
  const before = await codeVersion(join(course, 'typescript'));
  const folder = join(course, 'on-call/session-4');
  const save = (...lines: string[]) => writeFile(join(folder, 'scenario.txt'), lines.join('\n'));
  const { type, shown, ended } = dscInTerminal(['oncall'], course, 80, { LINES: '24' });
  await shown('My confirmed order is gone');
  await shown(`requests to ${join('on-call', 'session-4', 'scenario.txt')}`);
  type('n');
  await shown('gets no reply');
  type('w');
  await shown('The recent changes arrive once');
  type('b');
  await shown('Not reproduced yet');
  const timeline = await readFile(join(folder, 'last-night.txt'), 'utf8');
  expect(timeline).not.toMatch(/isolate|undefined|becomes leader \(term 1\)/);

  await save('isloate node1');
  await shown('"isolate"?');
  await save('kill node1', 'kill node2', 'wait for leader');
  await shown('Line 3 waited');
  await save(
    'call node1 PUT /a value=1',
    'restart node1 node2 node3 --wipe',
    'wait for leader',
    'call leader GET /a',
  );
  await shown('with correct code');
  for (const words of ['verify majority-has-it', 'verify --live', 'solution --diff', 'simulate', 'start 5']) {
    expect(await dsc(words.split(' '), folder)).toMatchObject({ exitCode: 2, stdout: '' });
  }
  for (const next of ['Hint 1 of 3', 'Hint 2 of 3', 'g give up']) {
    type('h');
    await shown(next);
  }
  const incidents = async () =>
    json<ListOutput>(await dsc(['list', '--json'], course)).sessions[3]!.incidents;
  await expect.poll(incidents).toMatchObject([{ id: 'session-4', hints: { reproduce: 3 } }]);

  await save('delay 10ms', ...(await loadIncident('4')).scenario);
  await shown('at least one of your 3 faults');
  type('h');
  await shown('without line 1');
  expect(existsSync(join(folder, 'changes.md'))).toBe(false);

  await reproduce(folder, '4');
  await shown('Check your theory');
  expect(existsSync(join(folder, 'changes.md'))).toBe(true);
  type('w');
  await shown('Change 1');
  expect((await dsc(['hint'], folder)).stdout).toMatch(/^Hint\. A client gets its 200/);
  await fix(folder, '4');
  await shown('postmortem.md');
  type('a');
  await shown('MongoDB');
  type('q');
  expect((await ended).exitCode).toBe(0);
  expect(await codeVersion(join(course, 'typescript'))).toBe(before);
});

test('an incident needs no course folder, and its cluster runs live', async () => {
  const cwd = await temporaryFolder();
  expect(json<VerifyOutput>(await dsc(['oncall', '1', '--json'], cwd)).incident!.phase).toBe('reproduce');
  const folder = join(cwd, 'on-call/session-1');
  onTestFinished(async () => void (await dsc(['stop'], folder)));
  expect((await dsc(['solution'], folder)).stdout).toContain('Our answer');
  expect(existsSync(join(folder, 'changes.md'))).toBe(true);
  await reproduce(folder, '1');
  expect(await dsc(['start', '--runtime', 'process'], folder)).toMatchObject({ exitCode: 0 });
  // This keeps stopping dsc for a moment. That can't explain a double charge.
  const sleepy = join(cwd, 'sleepy.cjs');
  await writeFile(
    sleepy,
    'setInterval(() => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 400), 900).unref();',
  );
  const env = { NODE_OPTIONS: `--require ${JSON.stringify(sleepy)}` };
  const { outcome } = json<ScenarioOutput>(
    await spawnDsc(['scenario', 'scenario.txt', '--live', '--json'], folder, env),
  );
  expect((outcome as BrokenProperty).seen).toContain('the orders add up to 30');
});

test("on a learner's own nodes, a scenario chooses who times out first, in either language", async () => {
  const course = await temporaryFolder();
  await courseIn(course, '8', '--lang', 'ts,ts,py');
  await writeFile(join(course, 'a.txt'), 'wait for leader');
  const unwritten = json<ScenarioOutput>(await dsc(['scenario', 'a.txt', '--json'], course));
  expect(unwritten).toMatchObject({ steps: [], outcome: { kind: 'to-write' } });
  await writeSolution(course, 8);
  for (const node of ['node2', 'node3']) {
    const steps = [
      'kill leader',
      `timeout ${node}`,
      'wait for leader',
      'restart node1',
      'wait for message leader node1',
    ];
    await writeFile(join(course, 'a.txt'), steps.join('\n'));
    const run = await dsc(['scenario', 'a.txt', '--json'], course);
    expect(run.exitCode).toBe(0);
    expect(json<ScenarioOutput>(run).steps[2]!.nodes).toMatchObject({
      node1: 'dead',
      [node]: 'leader (term 2)',
    });
  }
});
