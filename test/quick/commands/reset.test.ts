import { existsSync } from 'node:fs';
import { appendFile, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { updateProgress } from '../../../src/course/workspace/progress.ts';
import { answerWith, atKeyboard } from '../../support/at-keyboard.ts';
import { readTree, writeTree } from '../../support/course-fixture.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc } from '../../support/dsc.ts';
import { KEYS } from '../../support/made-up-terminal.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const RETRY = 'typescript/messaging/retry.ts';
const RING = 'typescript/store/partitioned/ring.ts';
const MINE = '// mine\n';

const read = (course: string, path: string) => readFile(join(course, path), 'utf8');

test("reset 1 moves session 1's code to a backup, and leaves the current session's alone", async () => {
  const course = await courseIn(await temporaryFolder(), '3');
  await writeTree(course, { [RETRY]: MINE, [RING]: MINE });
  const { stdout } = await dsc(['reset', '1', '--yes'], course);
  expect(stdout).toContain('Session 1 is back to its starter code.');
  expect(await read(course, RETRY)).toContain('not implemented');
  expect(await read(course, RING)).toBe(MINE);
  expect(Object.values(await readTree(join(course, 'backups')))).toContain(MINE);
});

test('reset names the files in its question, and moves them only after a yes', async () => {
  const course = await courseIn(await temporaryFolder(), '3');
  await writeTree(course, { [RING]: MINE });
  const asked = answerWith(KEYS.enter, true);

  const declined = atKeyboard(['reset'], course);
  expect(await declined.ended).toBe(0);
  expect(asked[0]).toMatch(/ring\.ts.* to a backup and start session 3 over\?/);
  expect(declined.screen()).toContain('Nothing was changed.');
  expect(await read(course, RING)).toBe(MINE);

  expect(await atKeyboard(['reset'], course).ended).toBe(0);
  expect(await read(course, RING)).toContain('not implemented');
});

test('reset keeps changes to provided files, and says so', async () => {
  const course = await courseIn(await temporaryFolder(), '1');
  const provided = 'typescript/messaging/node.ts';
  await appendFile(join(course, provided), 'console.log("mine");\n');
  const { stdout } = await dsc(['reset', '--yes'], course);
  expect(stdout).toContain(`Your changes to ${provided} are still there.`);
  expect(await read(course, provided)).toContain('"mine"');
});

test('from scratch, reset asks about the whole program', async () => {
  const course = await courseIn(await temporaryFolder(), '1', '--from-scratch', '--lang', 'ts');
  await writeTree(course, { 'messaging/mine.ts': MINE });
  const asked = answerWith(true);
  expect(await atKeyboard(['reset'], course).ended).toBe(0);
  expect(asked[0]).toContain('Move your whole messaging program to a backup');
  expect(existsSync(join(course, 'messaging/mine.ts'))).toBe(false);
  expect(Object.values(await readTree(join(course, 'backups')))).toContain(MINE);
});

describe('in a folder from an older dsc', () => {
  async function courseFrom(version: string): Promise<string> {
    const course = await courseIn(await temporaryFolder(), '1');
    await writeTree(course, { [RETRY]: MINE });
    await updateProgress(course, (progress) => {
      progress.dsc = { version, from: 'unknown' };
    });
    return course;
  }

  test.each(['reset', 'start'])('%s changes nothing if the learner declines the upgrade', async (command) => {
    const course = await courseFrom('0.1.0');
    const before = await readTree(course);
    const asked = answerWith(false);
    const { ended, screen } = atKeyboard([command], course);
    expect(await ended).toBe(0);
    expect(asked).toEqual(['Upgrade it?']);
    expect(screen()).toMatch(/from dsc 0\.1\.0, which is older.*Nothing was changed/s);
    expect(await readTree(course)).toEqual(before);
  });

  test('other commands mention the version until the learner agrees to the upgrade', async () => {
    const course = await courseFrom('0.1.0');
    expect((await dsc(['list'], course)).stderr).toContain('To upgrade it:');
    expect((await dsc(['list', '--json'], course)).stderr).toBe('');
    answerWith(true, true);
    expect(await atKeyboard(['reset'], course).ended).toBe(0);
    expect((await dsc(['list'], course)).stderr).toBe('');
  });
});
