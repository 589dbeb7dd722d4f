import { rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { ASIDE, ELECTION, learnerInSession, STARTER } from '../../support/catching-up.ts';

const COMMIT = 'typescript/consensus/commit.ts';

describe('unfinished work', () => {
  test('from two sessions comes back one session at a time, and stays in use once it has passed', async () => {
    const learner = await learnerInSession(8);
    const eight = await learner.begin(ELECTION);
    await learner.start(9);
    const nine = await learner.begin(COMMIT);
    expect((await learner.start(10)).setAside).toEqual([COMMIT]);
    expect((await learner.start(8)).broughtBack).toEqual([ELECTION]);
    expect(await learner.read(ELECTION)).toBe(eight);

    await learner.pass(8);
    const finished = await learner.read(ELECTION);
    expect(await learner.start(9)).toMatchObject({ setAside: [], broughtBack: [COMMIT], backup: undefined });
    expect([await learner.read(ELECTION), await learner.read(COMMIT)]).toEqual([finished, nine]);
  });

  test('comes back again if an editor saves our code over it', async () => {
    const learner = await learnerInSession(8);
    const mine = await learner.begin(ELECTION);
    await learner.start(9);
    const inEditor = await learner.read(ELECTION);
    await learner.start(8);
    await writeFile(join(learner.folder, ELECTION), inEditor);
    expect((await learner.start(8)).broughtBack).toEqual([ELECTION]);
    expect(await learner.read(ELECTION)).toBe(mine);
  });

  test('goes to the backup with --fresh', async () => {
    const learner = await learnerInSession(8);
    const mine = await learner.begin(ELECTION);
    await learner.start(9);
    const { backup } = await learner.start(8, { fresh: true });
    expect([await learner.read(ELECTION), await learner.read(`${backup}/${ASIDE}`)]).toEqual([STARTER, mine]);
  });

  test('comes back after a crash between its move and the writing of our code', async () => {
    const learner = await learnerInSession(8);
    const mine = await learner.begin(ELECTION);
    await rename(join(learner.folder, ELECTION), join(learner.folder, ASIDE));
    await learner.start(8);
    expect(await learner.read(ELECTION)).toBe(mine);
  });
});
