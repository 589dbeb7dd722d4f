/** The loop's reads can end in any order, and an older one never overwrites a newer one. */
import { setImmediate } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { findServer } from '../../../src/book/server/served-book.ts';
import { currentActivity } from '../../../src/cli/loop/after-pass.ts';
import { runDsc } from '../../../src/cli/loop/foreground.ts';
import { pageLines } from '../../../src/cli/loop/pages.ts';
import { planCommand } from '../../../src/cli/verify/typed-command.ts';
import { sessionProgress, updateProgress } from '../../../src/course/workspace/progress.ts';
import { UserError } from '../../../src/machine/user-error.ts';
import { runningCode } from '../../../src/observe/live/running-code.ts';
import { atKeyboard } from '../../support/at-keyboard.ts';
import { dsc } from '../../support/dsc.ts';
import { KEYS } from '../../support/made-up-terminal.ts';
import { letChecksPass } from '../../support/passing-checks.ts';
import { madeUpNodes } from '../../support/running-nodes.ts';

vi.mock('../../../src/book/server/served-book.ts', { spy: true });
vi.mock('../../../src/cli/loop/after-pass.ts', { spy: true });
vi.mock('../../../src/cli/loop/pages.ts', { spy: true });
vi.mock('../../../src/cli/verify/typed-command.ts', { spy: true });
vi.mock('../../../src/observe/live/running-code.ts', { spy: true });
// The real one starts a process in the test runner's own terminal.
vi.mock('../../../src/cli/loop/foreground.ts', async (original) => ({
  ...(await original()),
  runDsc: vi.fn(async () => 0),
}));
// No check runs here, so nothing needs threads.
vi.mock('../../../src/verify/pool/workers.ts');

/** Makes the next call of a spied function wait for `end`, which delivers what it found when it was called. */
function holdNext(read, find = (...words) => read(...words)) {
  const found = Promise.withResolvers();
  const ended = Promise.withResolvers();
  vi.mocked(read).mockImplementationOnce((...words) => {
    const finding = find(...words);
    void Promise.allSettled([finding]).then(found.resolve);
    return ended.promise.then(() => finding);
  });
  const end = async () => {
    ended.resolve();
    await setImmediate();
  };
  return { found: found.promise, end };
}

async function atBreakIt() {
  const { course } = await madeUpNodes('3');
  await updateProgress(course, (progress) => {
    sessionProgress(progress, 3).stepsDone = 1;
  });
  letChecksPass();
  const loop = atKeyboard([], course);
  await loop.shows('[break it]');
  /** Another command's change makes the loop read the session again, and then the step. */
  const changeProgress = () =>
    updateProgress(course, (progress) => {
      sessionProgress(progress, 1).stepsDone = 1;
    });
  /** The screen, as it's drawn after all that has been delivered so far. */
  const redrawn = async () => {
    loop.press('l');
    await loop.shows('Sessions');
    loop.press('b');
    await loop.shows('Steps:');
    return loop.screen();
  };
  return { ...loop, course, changeProgress, redrawn };
}

test.for([
  ['right', '[quiz]'],
  ['left', '[use it]'],
])('a step that was read before the %s arrow is dropped', async ([arrow, chosen]) => {
  const loop = await atBreakIt();
  const older = holdNext(currentActivity);
  await loop.changeProgress();
  await older.found;
  loop.press(KEYS[arrow]);
  await loop.shows(chosen);
  // The skip changes the progress, too, and that reload would hide a wrong step.
  const reload = holdNext(currentActivity);
  await older.end();
  expect(await loop.redrawn()).toContain(chosen);
  await reload.end();
  vi.mocked(currentActivity).mockReset();
});

test("so is an older read's error", async () => {
  const loop = await atBreakIt();
  const older = holdNext(currentActivity, () => Promise.reject(new UserError('Outdated.', { code: 'old' })));
  await loop.changeProgress();
  await older.found;
  loop.press(KEYS.left);
  await loop.shows('[use it]');
  await older.end();
  expect(await loop.redrawn()).not.toContain('Outdated.');
});

test("while the next step is loading, Enter doesn't take the one that the learner has left", async () => {
  const loop = await atBreakIt();
  const loading = holdNext(currentActivity);
  loop.press(KEYS.right + KEYS.enter);
  await loading.found;
  await loading.end();
  await loop.shows('[quiz]');
  expect(runDsc).not.toHaveBeenCalled();
});

test('a session that was read before another was started is dropped', async () => {
  const loop = await atBreakIt();
  const older = holdNext(planCommand);
  await loop.changeProgress();
  await older.found;
  await dsc(['start', '1', '--yes', '--runtime', 'docker'], loop.course);
  await loop.shows('Session 1, passed');
  await older.end();
  loop.press('l');
  await loop.shows('Sessions');
  expect(loop.screen()).toContain('Session 1, passed');
});

test('whose code ran before the checks is dropped', async () => {
  const { course } = await madeUpNodes('3');
  const older = holdNext(runningCode, async () => ({ kind: 'solution' }));
  letChecksPass();
  const loop = atKeyboard([], course);
  await loop.shows('Steps:');
  await older.end();
  loop.press('l');
  await loop.shows('Sessions');
  expect(loop.screen()).not.toContain('our solution');
});

test("a slow search for the book doesn't replace the page that was opened after it", async () => {
  const loop = await atBreakIt();
  const older = holdNext(findServer);
  loop.press('r');
  await older.found;
  loop.press('l');
  await loop.shows('Sessions');
  vi.mocked(pageLines).mockClear();
  await older.end();
  expect(pageLines).not.toHaveBeenCalled();
});
