import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadIncident } from '../../../src/course/incidents/incidents.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { courseMidway } from '../../support/course-midway.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { VerifyOutput } from '../../support/outputs.ts';

test("oncall takes the current session's ticket, and keeps the learner's scenario when they come back", async () => {
  const { course } = await courseMidway();
  const { stdout } = await dsc(['oncall'], course);
  expect(stdout).toContain((await loadIncident('3')).title);
  expect(stdout).toContain('Begin with on-call/session-3/README.md');

  const folder = join(course, 'on-call/session-3');
  await writeTree(folder, { 'scenario.txt': 'kill node2' });
  const again = json<VerifyOutput>(await dsc(['oncall', '--json'], folder));
  expect(again.incident).toMatchObject({ id: 'session-3', phase: 'reproduce' });
  expect(await readFile(join(folder, 'scenario.txt'), 'utf8')).toBe('kill node2');

  for (const words of ['next', 'reset --yes', 'verify --solution', 'solution --diff', 'start 4']) {
    const { stderr } = await dsc(words.split(' '), folder);
    expect(stderr, words).toContain("That doesn't work in an incident's folder.");
  }
});
