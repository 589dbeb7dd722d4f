/** Work that dsc moves has a copy, and comes back, whatever git or an editor does in between. */
import { cp, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { describeChangedFiles } from '../../../src/cli/session/changed-files.ts';
import { asStandIn } from '../../../src/course/derive/stand-in.ts';
import { loadLesson } from '../../../src/course/lessons/sessions.ts';
import { GUIDED } from '../../../src/course/workspace/track.ts';
import { loadAssignment } from '../../../src/grade/assignment.ts';
import { listOnDisk } from '../../../src/grade/uploads/entries.ts';
import { readSubmission } from '../../../src/grade/uploads/submission.ts';
import {
  ASIDE,
  ELECTION,
  learnerIn,
  learnerInSession,
  SOLUTION,
  STARTER,
} from '../../support/catching-up.ts';
import { replaceIn } from '../../support/checkout.ts';
import { commit, git } from '../../support/learner.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const said = async (starting) => describeChangedFiles(await starting, '.').join(' ');

async function doubtsIn(folder: string): Promise<string[]> {
  const assignment = await loadAssignment(await loadLesson(8), GUIDED);
  const { copies } = await readSubmission({ list: () => listOnDisk(folder) }, assignment);
  return copies.flatMap(({ doubts }) => doubts);
}

/** A learner who has committed the starter, begun session 8, and gone on to session 9. */
async function goneOn() {
  const learner = await learnerInSession(8);
  await commit(learner.folder);
  const mine = await learner.begin(ELECTION);
  await learner.start(9);
  return { ...learner, mine };
}

async function cloneOf(folder: string) {
  const second = learnerIn(await temporaryFolder());
  await git(second.folder, 'clone', folder, '.');
  return second;
}

describe('work that is set aside', () => {
  test('survives git clean', async () => {
    const { folder, start, read, mine } = await goneOn();
    await git(folder, 'clean', '--force', ASIDE);
    expect((await start(8)).broughtBack).toEqual([ELECTION]);
    expect(await read(ELECTION)).toBe(mine);
  });

  test("keeps what was added to it meanwhile, if an editor saves our code over it and it's started later", async () => {
    const { folder, start, read, begin } = await goneOn();
    const standIn = await read(ELECTION);
    const longer = await begin(ASIDE);
    await start(8);
    await writeFile(join(folder, ELECTION), standIn);
    await start(10);
    expect(await read(ASIDE)).toBe(longer);
  });

  test("doesn't come back after starting over", async () => {
    const { start, read } = await goneOn();
    await start(8, { fresh: true });
    await start(9);
    expect(await start(8)).toMatchObject({ broughtBack: [], missing: [] });
    expect(await read(ELECTION)).toBe(STARTER);
  });

  test('is named on a second laptop and in grading if git commit -am left it behind, and comes back with a pull', async () => {
    const { folder, mine } = await goneOn();
    await git(folder, 'commit', '-am', 'session 9');
    const second = await cloneOf(folder);
    expect(await doubtsIn(second.folder)).toEqual([
      expect.stringContaining(`${ASIDE}, which wasn't handed in`),
    ]);
    for (const _ of ['first', 'again'])
      expect(await said(second.start(8))).toContain(`aside as ${ASIDE}, which isn't in this folder`);

    await cp(join(folder, ASIDE), join(second.folder, ASIDE));
    expect(await said(second.start(8))).toBe(`Your own code is back in ${ELECTION}.`);
    expect(await second.read(ELECTION)).toBe(mine);
  });

  test('is one of two versions if git restores an older one, and both are named', async () => {
    const { folder, start, read, mine } = await goneOn();
    await writeFile(join(folder, ELECTION), `${STARTER}older();\n`);
    expect(await doubtsIn(folder)).toEqual([expect.stringContaining(`${ELECTION} or ${ASIDE} is the final`)]);
    const written = await start(8);
    expect(await said(written)).toContain(`two versions of ${ELECTION}`);
    expect(await read(`${written.backup}/${ASIDE}`)).toBe(mine);
  });
});

describe("a file with a stand-in's mark, but other functions", () => {
  const FINISHED = SOLUTION.replace('node.votes.add(from);', 'node.votes = new Set([...node.votes, from]);');

  async function merged() {
    const learner = await goneOn();
    await writeFile(join(learner.folder, ELECTION), asStandIn(FINISHED, 8, 'typescript'));
    return learner;
  }

  test('stays until the learner says that it is theirs, and grading asks the instructor', async () => {
    const { folder, start, read, has } = await merged();
    expect(await doubtsIn(folder)).toEqual([expect.stringContaining('its functions differ')]);
    expect(await said(start(8))).toMatch(/can't tell whose code is in \S+election\.ts.*delete the two lines/);
    expect(await read(ELECTION)).toContain(FINISHED);
    expect(has(ASIDE)).toBe(true);

    await writeFile(join(folder, ELECTION), FINISHED);
    expect((await start(8)).superseded).toEqual([ELECTION]);
    expect(await read(ELECTION)).toBe(FINISHED);
  });

  test('makes way for their own once they have moved it away', async () => {
    const { folder, start, read, mine } = await merged();
    await start(8);
    await rm(join(folder, ELECTION));
    await start(8);
    expect(await read(ELECTION)).toBe(mine);
  });
});

describe("an edit to a provided file that doesn't fit another session", () => {
  const API = 'typescript/store/replicated/client-api.ts';

  async function visitingSession4() {
    const learner = await learnerInSession(5);
    await commit(learner.folder);
    await replaceIn(
      join(learner.folder, API),
      'write(key, change, parseAck',
      'write(key, { ...change }, parseAck',
    );
    const mine = await learner.read(API);
    expect(await said(learner.start(4))).toContain(`wait in ${API}.session-5`);
    expect(await learner.read(API)).not.toContain('{ ...change }');
    return { ...learner, mine };
  }

  test("comes back with its session, and the other session's edits wait in turn", async () => {
    const { start, read, begin, has, mine } = await visitingSession4();
    const inFour = await begin(API);
    expect(await said(start(5))).toContain(`Your changes are back in ${API}.`);
    expect(await read(API)).toBe(mine);
    expect(has(`${API}.session-5`)).toBe(false);
    await start(4);
    expect(await read(API)).toBe(inFour);
  });

  test('survives git clean', async () => {
    const { folder, start, read, mine } = await visitingSession4();
    await git(folder, 'clean', '--force', `${API}.session-5`);
    await start(5);
    expect(await read(API)).toBe(mine);
  });

  test('is named on a second laptop if git left it behind, and comes back with a pull', async () => {
    const { folder, mine } = await visitingSession4();
    await git(folder, 'commit', '-am', 'session 4');
    const second = await cloneOf(folder);
    expect(await said(second.start(5))).toContain(`aside as ${API}.session-5, which isn't`);
    await cp(join(folder, `${API}.session-5`), join(second.folder, `${API}.session-5`));
    await second.start(5);
    expect(await second.read(API)).toBe(mine);
  });
});
