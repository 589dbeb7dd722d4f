import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { zipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { ownersAmong } from '../../../src/grade/uploads/several-people.ts';
import {
  ASIDE,
  ELECTION,
  FILE,
  graded,
  type Learner,
  learnerInSession,
  removeMark,
  STARTER,
} from '../../support/catching-up.ts';
import { dsc } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

describe('our code', () => {
  test("doesn't pass its session, even if it's copied there", async () => {
    const learner = await learnerInSession(9);
    const standIn = await learner.read(ELECTION);
    await learner.start(8);
    await writeFile(join(learner.folder, ELECTION), standIn);
    const { exitCode, stderr } = await dsc(['verify', '--simulated'], learner.folder);
    expect(stderr).toMatch(/election\.ts is marked as our code.*start session-8/s);
    expect(exitCode).toBe(2);
  });
});

describe('grading session 8 after session 9 has begun', () => {
  test('takes the work that was set aside, from a folder or a zip file', async () => {
    const learner = await learnerInSession(8);
    const mine = await learner.begin(ELECTION);
    await learner.start(9);
    expect((await graded(learner.folder)).text).toBe(mine);

    const zip = join(await temporaryFolder(), 'work.zip');
    const ours = await learner.read(ELECTION);
    await writeFile(
      zip,
      zipSync({ 'election.ts': Buffer.from(ours), 'election.ts.unfinished': Buffer.from(mine) }),
    );
    expect((await graded(zip)).text).toBe(mine);
    expect(ownersAmong([ELECTION, ASIDE], FILE)).toEqual([]);
  });

  test.each<[string, (learner: Learner) => Promise<unknown>]>([
    ['as it is', async () => {}],
    ['with an edit', (learner) => learner.begin(ELECTION)],
    ['without the log of progress', ({ folder }) => rm(join(folder, 'dsc-progress.jsonl'))],
    ['from dsc 1.0.0, and formatted', (learner) => removeMark(learner).then(() => learner.format(ELECTION))],
  ])('takes the starter in place of our code %s, and says so', async (_, change) => {
    const learner = await learnerInSession(9);
    await change(learner);
    expect(await graded(learner.folder)).toEqual({
      text: STARTER,
      notes: [`${ELECTION} is the course's own code, so it earns no points.`],
    });
  });
});
