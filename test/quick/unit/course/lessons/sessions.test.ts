import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import {
  availableSessions,
  chooseSession,
  loadLesson,
  loadLessons,
  parseSession,
} from '../../../../../src/course/lessons/sessions.ts';
import { packagePath } from '../../../../../src/machine/package-root.ts';
import { writeTree } from '../../../../support/course-fixture.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

test.each(['3', 's3', 'S3', 'session-3', 'session-03', 'Session 3', 'session3', ' 03 '])(
  '"%s" is session 3',
  (text) => {
    expect(parseSession(text)).toBe(3);
  },
);

test.each(['', '0', '-1', 'three', '3.5', '1e3', 'session-'])(`"%s" isn't a session`, (text) => {
  expect(() => parseSession(text)).toThrow(/no session called/);
});

test('a misspelled session gets a suggestion', () => {
  expect(() => parseSession('sesion-4')).toThrow(
    expect.objectContaining({ fix: 'Did you mean session-4?', exitCode: 2 }),
  );
});

test("the error about a session that doesn't exist lists those that do", async () => {
  const lessons = await temporaryFolder();
  await writeTree(lessons, { 'session-01/lesson.ts': '', 'session-02/lesson.ts': '' });
  await expect(loadLesson(77, lessons)).rejects.toMatchObject({
    message: "There's no session 77.",
    code: 'no-such-session',
    exitCode: 2,
    why: 'You can start sessions 1, 2.',
  });
});

test('a folder with a lesson is a session, without changes elsewhere', async () => {
  const lessons = await temporaryFolder();
  await writeTree(lessons, {
    'session-11/lesson.ts': "export const lesson = { number: 11, title: 'Clocks', system: 'clocks' };",
    'session-12/notes.md': 'not a lesson',
  });
  expect(await loadLessons(lessons)).toEqual([{ number: 11, title: 'Clocks', system: 'clocks' }]);
});

test('the default session is the one started last', () => {
  expect(chooseSession('s1', 2)).toBe(1);
  expect(chooseSession(undefined, 2)).toBe(2);
  expect(() => chooseSession(undefined, 0)).toThrow(/haven't started a session/);
});

test('every lesson has the number of its folder, and a Compose folder', async () => {
  const lessons = await loadLessons();
  expect(lessons.map(({ number }) => number)).toEqual(await availableSessions());
  for (const lesson of lessons) expect(existsSync(packagePath('compose', lesson.stack))).toBe(true);
});

test("a chapter's number isn't suggested as a session's", () => {
  expect(() => parseSession('chapter-3')).toThrow(
    expect.objectContaining({ fix: 'dsc list shows the sessions.' }),
  );
});
