import { appendFile, cp, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { isStandIn } from '../../../src/course/derive/stand-in.ts';
import type { Language } from '../../../src/course/lessons/languages.ts';
import { loadLesson } from '../../../src/course/lessons/sessions.ts';
import { readProgress } from '../../../src/course/workspace/progress.ts';
import { sessionLanguages } from '../../../src/course/workspace/session-languages.ts';
import { exercisePaths } from '../../../src/course/workspace/track.ts';
import { createWorkspace } from '../../../src/course/workspace/workspace.ts';
import { planVerify } from '../../../src/session/plan.ts';
import {
  ASIDE,
  ELECTION,
  graded,
  learnerIn,
  learnerInSession,
  removeMark,
  SOLUTION,
  STARTER,
} from '../../support/catching-up.ts';
import { readTree, SOURCE, writeTree } from '../../support/course-fixture.ts';
import { dsc } from '../../support/dsc.ts';
import { commit, git, solve } from '../../support/learner.ts';
import { repeats } from '../../support/repeats.ts';
import { edit } from '../../support/submissions.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

describe('unfinished work', () => {
  test.each<[number, number, Language]>(
    repeats([
      [4, 5, 'python'],
      [6, 7, 'typescript'],
      [8, 10, 'python'],
      [9, 10, 'typescript'],
    ]),
  )('from session %d makes way for session %d, and comes back (%s)', async (earlier, later, language) => {
    const learner = await learnerInSession(earlier, [language]);
    const [path = ''] = exercisePaths(await loadLesson(earlier), [language]);
    const mine = await learner.begin(path);
    expect(await learner.start(later)).toMatchObject({ setAside: [path], backup: undefined });
    const skipped = await learnerInSession(later, [language]);
    expect(await readTree(join(learner.folder, language))).toMatchObject(
      await readTree(join(skipped.folder, language)),
    );

    expect(await learner.start(earlier)).toMatchObject({ broughtBack: [path], backup: undefined });
    expect(await learner.read(path)).toBe(mine);
    expect(learner.has(`${path}.unfinished`)).toBe(false);
  });

  test("isn't a starter that was only formatted, or work on a system that the session doesn't run", async () => {
    const learner = await learnerInSession(3);
    await learner.begin('typescript/store/partitioned/ring.ts');
    expect((await learner.start(5)).setAside).toEqual([]);
    await learner.start(8);
    await learner.format(ELECTION);
    expect((await learner.start(9)).setAside).toEqual([]);
  });

  test('includes our solution with one wrong operator', async () => {
    const learner = await learnerInSession(8);
    await writeFile(join(learner.folder, ELECTION), SOLUTION.replace(' > ', ' < '));
    expect((await learner.start(9)).setAside).toEqual([ELECTION]);
  });

  test.each([
    ['an operator', 'votes >= ', 'votes > '],
    ['parentheses', 'standing() && votes >=', '(standing() && votes) >='],
  ])('includes a starter with a change to only %s', async (_, before, after) => {
    const learner = await learnerInSession(4);
    const path = 'typescript/store/replicated/election.ts';
    await edit(join(learner.folder, path), (text) => text.replace(before, after));
    expect((await learner.start(5, { setAside: [] })).kept).toContain(path);
    expect((await learner.start(5)).setAside).toEqual([path]);
    await learner.start(4);
    expect(await learner.read(path)).toContain(after);
  });

  test('includes a session that has passed in the other language, or that was started over', async () => {
    const learner = await learnerInSession(8, ['typescript', 'python']);
    await solve(learner.folder, await loadLesson(8), 'python');
    await learner.begin('python/consensus/election.py');
    await learner.pass(8);
    expect((await learner.start(9)).setAside).toEqual(['python/consensus/election.py']);
    await learner.start(8, { fresh: true });
    await learner.begin(ELECTION);
    expect((await learner.start(9)).setAside).toEqual([ELECTION]);
  });

  test('decides the language of its session', async () => {
    const learner = await learnerInSession(8, ['python']);
    await learner.begin('python/consensus/election.py');
    await learner.start(9);
    await learnerIn(learner.folder).start(9);
    const progress = await readProgress(learner.folder);
    expect(await sessionLanguages(learner.folder, await loadLesson(8), progress)).toEqual(['python']);
  });

  test('comes back on a second laptop, after CRLF and a formatter', async () => {
    const learner = await learnerInSession(8);
    const mine = await learner.begin(ELECTION);
    await learner.start(9);
    await rm(join(learner.folder, '.gitattributes'));
    await commit(learner.folder);
    const second = learnerIn(await temporaryFolder());
    await git(second.folder, 'clone', '--config=core.autocrlf=true', learner.folder, '.');
    await second.format(ELECTION);
    expect(await second.start(10)).toMatchObject({ setAside: [], replaced: [] });
    const written = await second.start(8);
    expect(written.reformatted).toEqual(written.replaced);
    expect(await second.read(ELECTION)).toBe(mine.replaceAll('\n', '\r\n'));
  });

  test("gets an upgrade's changes, and our formatted code from before it is still ours", async () => {
    const source = await temporaryFolder();
    const file = 'store/replicated/write.ts';
    const path = `typescript/${file}`;
    const release = (name: string) =>
      writeTree(source, {
        ...SOURCE,
        [`solutions/${file}`]: `${name}();\n\nkept();\n\n// @exercise 4 write\n${name}Solution();\n`,
      });
    const learner = learnerIn(await createWorkspace(await temporaryFolder(), ['typescript']));
    await release('older');
    await learner.start(4, { source });
    await edit(join(learner.folder, path), (text) => `${text}mine();\n`);
    await learner.start(5, { source, setAside: [path] });
    await learner.format(path);

    await release('newer');
    await learner.start(4, { source });
    expect(await learner.read(path)).toMatch(/^newer\(\);.*not implemented.*mine\(\);\n$/s);
  });

  test('is set aside only once, even if two commands have decided to', async () => {
    const learner = await learnerInSession(8);
    const mine = await learner.begin(ELECTION);
    await learner.start(9);
    await learner.start(9, { setAside: [ELECTION] });
    expect(await learner.read(ASIDE)).toBe(mine);
  });

  test.each([8, 10])(
    'that was copied back by hand replaces the older file, in session %d',
    async (session) => {
      const learner = await learnerInSession(8);
      const older = await learner.begin(ELECTION);
      await learner.start(9);
      await cp(join(learner.folder, ASIDE), join(learner.folder, ELECTION));
      const newer = await learner.begin(ELECTION);
      const { backup } = await learner.start(session);
      await learner.start(8);
      expect([await learner.read(ELECTION), await learner.read(`${backup}/${ASIDE}`)]).toEqual([
        newer,
        older,
      ]);
    },
  );

  test("isn't called a provided file, which could be deleted, if it has a merge conflict", async () => {
    const learner = await learnerInSession(8);
    await learner.begin(ELECTION);
    await learner.start(9);
    await appendFile(join(learner.folder, ASIDE), '<<<<<<< HEAD\n');
    expect((await dsc(['verify'], learner.folder)).stderr).toMatch(/merge conflict.*Fix: Keep the code/s);
  });
});

describe('our code', () => {
  test("keeps the learner's edits while it's in use, and then leaves them in the backup", async () => {
    const learner = await learnerInSession(9);
    const edited = await learner.begin(ELECTION);
    expect((await learner.start(10)).setAside).toEqual([]);
    expect(await learner.read(ELECTION)).toBe(edited);
    const { backup } = await learner.start(8);
    expect([await learner.read(ELECTION), await learner.read(`${backup}/${ELECTION}`)]).toEqual([
      STARTER,
      edited,
    ]);
  });

  test('from dsc 1.0.0 gets its mark, even after a formatter', async () => {
    const learner = await learnerInSession(9);
    await removeMark(learner);
    await learner.format(ELECTION);
    expect((await learner.start(9)).setAside).toEqual([]);
    expect(isStandIn(await learner.read(ELECTION))).toBe(true);
  });

  test("from dsc 1.0.0 doesn't get its mark once the learner has rewritten it", async () => {
    const learner = await learnerInSession(9);
    await removeMark(learner);
    await edit(join(learner.folder, ELECTION), (text) => `${text}mine();\n`);
    await learner.start(9, { setAside: [] });
    expect(await learner.read(ELECTION)).toBe(`${SOLUTION}mine();\n`);
  });

  test("isn't judged as the learner's functions in a later session, unless they've changed it", async () => {
    const learner = await learnerInSession(9);
    const judged = async (...check: string[]) =>
      (await planVerify({ check }, learner.folder)).functions.map(({ id }) => id);
    await learner.format(ELECTION);
    expect(await judged()).toContain('onAppendEntries');
    expect(await judged()).not.toContain('becomeFollower');
    await expect(judged('becomeFollower')).rejects.toThrow('Your nodes run our becomeFollower');
    await learner.begin(ELECTION);
    expect(await judged()).toContain('becomeFollower');
  });
});

test("last week's code isn't judged with this week's provided code, and the error leads back to it", async () => {
  const learner = await learnerInSession(8);
  await learner.pass(8);
  await learner.start(9);
  const verify = () => dsc(['verify', '8', 'onRequestVoteResponse', '--simulated'], learner.folder);
  const { exitCode, stderr } = await verify();
  expect(stderr).toMatch(/set up for session 9.*start session-8/s);
  expect(exitCode).toBe(2);
  await learner.start(8);
  expect((await verify()).exitCode).toBe(0);
});

describe('grading session 8 after session 9 has begun', () => {
  test("takes work that has passed, even if it's the same as our solution", async () => {
    const learner = await learnerInSession(8);
    await writeFile(join(learner.folder, ELECTION), SOLUTION);
    await learner.start(9);
    expect(await graded(learner.folder)).toEqual({ text: SOLUTION, notes: [] });
  });
});
