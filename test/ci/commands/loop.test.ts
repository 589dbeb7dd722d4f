import { join } from 'node:path';
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { runDsc } from '../../../src/cli/loop/foreground.ts';
import { main } from '../../../src/cli/main.ts';
import { readProgress } from '../../../src/course/workspace/progress.ts';
import { answerWith, atKeyboard } from '../../support/at-keyboard.ts';
import { replaceIn } from '../../support/checkout.ts';
import { courseIn } from '../../support/course-folder.ts';
import { courseWithData, reusePython } from '../../support/course-with-data.ts';
import { MadeUpEngine } from '../../support/made-up-engine.ts';
import { KEYS } from '../../support/made-up-terminal.ts';
import { courseWithoutDeduplication } from '../../support/no-deduplication.ts';
import { letChecksPass } from '../../support/passing-checks.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

// The real one starts a process in the test runner's own terminal.
vi.mock('../../../src/cli/loop/foreground.ts', async (original) => ({
  ...(await original()),
  runDsc: vi.fn(),
}));

const RETRY = 'typescript/messaging/retry.ts';
const STUB = "throw new Error('not implemented: backoff');";

beforeEach(() => {
  vi.mocked(runDsc).mockReset().mockImplementation(main);
});

describe('before there is a course folder', () => {
  test('dsc asks for a session, a folder, and a language, and then checks that session', async () => {
    const cwd = await temporaryFolder();
    await MadeUpEngine.start();
    const asked = answerWith('The work queue', KEYS.enter, 'TypeScript');
    const { shows, press } = atKeyboard([], cwd);
    await shows('Press Enter to continue.');
    expect(asked[0]).toBe('Which session?');
    press(KEYS.enter);
    await shows('Session 2, function 1 of');
  });

  test('dsc ends with directions if the learner chooses another folder', async () => {
    await reusePython();
    const cwd = await temporaryFolder();
    await MadeUpEngine.start();
    answerWith(KEYS.enter, 'elsewhere', 'both');
    const { ended, screen } = atKeyboard([], cwd);
    expect(await ended).toBe(0);
    expect(screen()).toMatch(/Session 1:.*typescript.*python.*cd elsewhere/s);
  });
});

test('the keys show types, hints, our version, the book, and the checks, and each save is judged', async () => {
  const course = await courseIn(await temporaryFolder(), '1');
  const { shows, press, screen, ended } = atKeyboard([], course, 20);
  await shows('Session 1, function 1 of 3');

  press('t');
  await shows(/backoffMs\(failures.*attemptTimeoutMs/s);
  press('b');
  await shows('To write');

  press('h');
  await shows(/how long can the pause be.*h where to look/s);
  expect(screen()).not.toContain('our version');
  press('h');
  await shows('v our version');
  press('v');
  await shows(/Our version of backoffMs.*Math\.random\(\)/s);
  expect((await readProgress(course)).sessions[1]!.hints).toEqual({ backoffMs: 2 });

  press('r');
  await shows('What Is a Distributed System?');

  press('l');
  await shows(/lines 1 to 15 of.*says-it-is-there/s);
  press(' ');
  await shows('lines 16 to 30 of');
  press(KEYS.up);
  await shows('lines 15 to 29 of');
  press(KEYS.down);
  await shows('lines 16 to 30 of');

  await replaceIn(join(course, RETRY), STUB, 'return -1;');
  await shows('d debug');
  press('m');
  await shows(/Expected.*b back/s);
  press('q');
  expect(await ended).toBe(0);
  expect(screen()).toContain('To continue: npx dsc');
});

test("s replays what a function's bug does to a cluster, and then goes back to the verdict", async () => {
  const { shows, press } = atKeyboard([], await courseWithoutDeduplication());
  await shows(/In a cluster with your function.*s watch/s);
  press('s');
  await shows(/step \d+ of \d+/);
  press('q');
  await shows(/Expected.*s watch/s);
});

test("o switches to another session, and keeps the nodes' data", async () => {
  const { course, hasData } = await courseWithData();
  letChecksPass();
  const { shows, press, screen, ended } = atKeyboard([], course);
  const choose = async (...answers: string[]) => {
    await shows(/Session 3, passed.*l list/s);
    press('l');
    await shows('o other session');
    const asked = answerWith(...answers);
    press('o');
    await expect.poll(() => asked).toHaveLength(answers.length);
    return asked;
  };

  await choose('Stay in session 3');
  await choose('The work queue');
  await shows('Press Enter to continue.');
  press(KEYS.enter);
  await shows('Session 2, passed');
  expect(hasData()).toBe(true);
  press('q');
  await ended;
  expect(screen()).toContain('Still running: your nodes.');
});
