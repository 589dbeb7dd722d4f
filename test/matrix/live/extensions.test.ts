import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { LANGUAGES } from '../../../src/course/lessons/languages.ts';
import { loadLesson } from '../../../src/course/lessons/sessions.ts';
import { GUIDED } from '../../../src/course/workspace/track.ts';
import { loadAssignment } from '../../../src/grade/assignment.ts';
import { gradeGuided } from '../../../src/grade/judging/guided.ts';
import { Judge } from '../../../src/grade/judging/judge.ts';
import { judgePhase } from '../../../src/grade/sandboxes/phase.ts';
import { dsc } from '../../support/dsc.ts';
import { readyToExtend } from '../../support/extensions.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { read } from '../../support/uploads.ts';

/** A write from before the extension, a read that shows it, and the session before. */
const USES = [
  { session: 2, other: 1, write: 'broker POST /task id=old data=kept', read: 'broker GET /task/old' },
  { session: 5, other: 4, write: 'node1 PUT /old value=kept', read: 'node2 GET /old' },
  {
    session: 7,
    other: 6,
    write: 'chat1 POST /_publish roomId=cellar userId=ann content=kept clientMessageId=old',
    read: 'chat2 GET /rooms/cellar/messages',
  },
  { session: 10, other: 8, write: 'node1 PUT /kv/old value=kept', read: 'node2 GET /kv/old' },
].flatMap((use) => LANGUAGES.map((language) => ({ ...use, language })));

test.for(USES)(
  "in $language, session $session's answer survives another session, and opens the data from before it",
  async ({ session, other, language, write, read }) => {
    const { course, changed, extend } = await readyToExtend(session, language);
    onTestFinished(async () => void (await dsc(['stop'], course)));
    const start = async (number: number) => {
      const { exitCode, stderr } = await dsc(
        ['start', String(number), '--yes', '--runtime', 'process'],
        course,
      );
      expect(exitCode, stderr).toBe(0);
    };
    const call = (words: string) => async () => (await dsc(['call', ...words.split(' ')], course)).stdout;
    await start(session);
    await expect.poll(call(write)).toContain('kept');
    await extend();
    await start(other);
    await start(session);
    for (const [path, text] of changed)
      expect(await readFile(join(course, language, path), 'utf8')).toBe(text);
    await expect.poll(call(read)).toContain('kept');
  },
);

test('a function that needs the files of an extension gets its points', async () => {
  const session = 2;
  const { course, extend } = await readyToExtend(session, 'python');
  await extend();
  const judge = new Judge(async (request) =>
    judgePhase({ ...request, session }, { workspace: await temporaryFolder(), user: undefined }, () => ''),
  );
  const { copies } = await read(course, session);
  const grade = await gradeGuided(copies[0]!, await loadAssignment(await loadLesson(session), GUIDED), judge);
  expect(grade).toMatchObject({ status: 'graded', notes: [expect.stringContaining('with its own')] });
  expect(new Set(Object.values(grade.outcomes))).toEqual(new Set(['passed']));
}, 600_000);
