import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { onCall } from '../../../src/course/workspace/track.ts';
import { dsc, json } from '../../support/dsc.ts';
import { fix, reproduce } from '../../support/incidents.ts';
import type { GradeOutput } from '../../support/outputs.ts';
import { sessionPoints } from '../../support/points.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test("an incident's scenario and its fix earn their points, but not those of the session", async () => {
  const cwd = await temporaryFolder();
  await mkdir(join(cwd, 'ann'));
  await dsc(['oncall', '6'], join(cwd, 'ann'));
  const incident = join(cwd, 'ann/on-call/session-6');
  const grade = async (...words: string[]) =>
    json<GradeOutput>(await dsc(['grade', '6', 'ann', ...words, '--json'], cwd)).submissions;
  const points = await sessionPoints(6, onCall('session-6'));

  await reproduce(incident, '6');
  expect(await grade('--oncall')).toMatchObject([
    { points: points.of('reproduced'), reasons: { fixed: expect.stringContaining('alice has been gone') } },
  ]);
  await fix(incident, '6');
  expect(await grade('--oncall')).toMatchObject([{ notes: [], status: 'graded', points: points.total }]);
  // An incident's folder has the session's solution, which isn't the learner's work.
  expect(await grade()).toMatchObject([{ points: null }]);
}, 600_000);
