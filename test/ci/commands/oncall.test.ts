import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadIncident } from '../../../src/course/incidents/incidents.ts';
import { readProgress } from '../../../src/course/workspace/progress.ts';
import { atKeyboard } from '../../support/at-keyboard.ts';
import { courseIn } from '../../support/course-folder.ts';
import { courseMidway } from '../../support/course-midway.ts';
import { dsc, json } from '../../support/dsc.ts';
import { fix, reproduce } from '../../support/incidents.ts';
import { MadeUpEngine } from '../../support/made-up-engine.ts';
import type { VerifyOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test('the keys show the ticket, the evidence, and the steps, and offer our answer only after the last hint', async () => {
  const course = await courseIn(await temporaryFolder(), '3');
  const folder = join(course, 'on-call/session-1');
  const { shows, press, screen, ended } = atKeyboard(['oncall', '1'], course);
  await shows(/reproduce it.*One order, two charges/s);
  press('n');
  await shows(/node1.*node2.*i the incident.*w what changed/s);
  expect(screen()).not.toContain('n last night');
  press('w');
  await shows('The recent changes arrive once');
  press('l');
  await shows('wait for leader');
  press('b');
  await shows('Not reproduced yet');
  press('i');
  await shows('I ordered one lamp');

  for (const hint of ['Hint 1 of 3', 'Hint 2 of 3', 'Hint 3 of 3']) {
    expect(screen()).not.toContain('give up');
    press('h');
    await shows(hint);
  }
  expect(existsSync(join(folder, 'changes.md'))).toBe(false);
  press('g');
  await shows('Our answer');
  expect(existsSync(join(folder, 'changes.md'))).toBe(true);

  press('q');
  expect(await ended).toBe(0);
  expect(screen()).toContain('To come back: dsc oncall session-1');
});

test('once the finale is solved, a shows our answer, and e what the learner has done', async () => {
  const { course } = await courseMidway();
  const { title } = await loadIncident('finale');
  await dsc(['oncall', 'finale', '--json'], course);
  const folder = join(course, 'on-call/finale');
  await reproduce(folder, 'finale');
  await fix(folder, 'finale');
  const { shows, press } = atKeyboard(['oncall', 'finale'], course);
  await shows('Finale, the postmortem');
  await expect.poll(async () => (await readProgress(folder)).sessions[10]?.passedAt).toBeDefined();
  press('a');
  await shows('Our answer');
  press('e');
  await shows(/What you built.*a work queue.*What you survived on call/s);
  await shows(title);
});

test("an incident's nodes keep their data, too, until --wipe", async () => {
  const { course } = await courseMidway();
  await dsc(['oncall'], course);
  const engine = await MadeUpEngine.start();
  const start = async (...words: string[]) =>
    (await dsc(['start', '--runtime', 'docker', ...words], join(course, 'on-call/session-3'))).stdout;
  await start();
  for (const labels of engine.volumes.values()) labels.content = 'mine';
  expect(await start()).toContain('with their earlier data');
  expect(await start('--wipe')).toContain('with empty data');
});

test("--lang chooses the incident's language, which it keeps until the next --lang", async () => {
  const course = await courseIn(await temporaryFolder(), '1');
  expect(json<VerifyOutput>(await dsc(['oncall', '--lang', 'py', '--json'], course)).languages).toEqual([
    'python',
  ]);
  expect(json<VerifyOutput>(await dsc(['oncall', '--json'], course)).languages).toEqual(['python']);
  const changed = await dsc(['oncall', '--lang', 'ts', '--json'], course);
  expect(json<VerifyOutput>(changed).languages).toEqual(['typescript']);
});
