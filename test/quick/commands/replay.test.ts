import { cp } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc, json } from '../../support/dsc.ts';
import { madeOnce } from '../../support/made-once.ts';
import { KEYS } from '../../support/made-up-terminal.ts';
import { sendWithNewIds } from '../../support/new-ids.ts';
import type { ReplayOutput, RunsOutput } from '../../support/outputs.ts';
import { startCommand } from '../../support/running-command.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** Has two runs. In the first, two checks failed, and the second passed. */
const course = await madeOnce('runs to replay', async (folder) => {
  await courseIn(folder, '1');
  await writeSolution(folder, 1);
  await sendWithNewIds(folder);
  await dsc(['verify', '--simulated', '--all', '--only', 'one-id,lost-response'], folder);
  await dsc(['verify', '--simulated', '--only', 'says-it-is-there'], folder);
});

const replay = (...words: string[]) => dsc(['replay', ...words], course);

async function runIds() {
  const [passed, failed] = json<RunsOutput>(await replay('--list', '--json')).runs;
  return { passed: passed!.id, failed: failed!.id };
}

async function openReplay() {
  const command = startCommand('replay', course);
  await command.shows('Seen: ');
  const position = () => /step (\d+) of (\d+)/.exec(command.screen())!.slice(1).map(Number);
  const [broke = 0, last = 0] = position();
  /** Presses keys, and waits until the screen shows this step. */
  const goTo = async (step: number, keys: string) => {
    command.press(keys);
    await expect.poll(position).toEqual([step, last]);
  };
  return { ...command, goTo, broke, last };
}

test('--list shows the newest run first, with its verdict and its failed checks', async () => {
  expect((await replay('--list')).stdout).toMatch(
    /^\S+ +session 1 +pass\s+\S+ +session 1 +fail +one-id, lost-response$/,
  );
});

test('replay shows the first failure of the latest run that had one', async () => {
  const { stdout } = await replay();
  expect(stdout).toMatch(/^✖ A lost request is sent again/);
  expect(stdout).toContain(`run ${(await runIds()).failed} · session 1, virtual time, seed 1`);
  expect(stdout).toMatch(/Expected .*Seen .*Evidence.*Timeline.*✗/s);
});

test('--check shows another failure', async () => {
  expect(json<ReplayOutput>(await replay('--check', 'lost-response', '--json'))).toMatchObject({
    run: (await runIds()).failed,
    check: { id: 'lost-response' },
  });
});

test('--check finds the latest run in which that check failed', async () => {
  const copy = await temporaryFolder();
  await cp(course, copy, { recursive: true, verbatimSymlinks: true });
  await dsc(['verify', '--simulated', '--only', 'one-id'], copy);
  const shown = json<ReplayOutput>(await dsc(['replay', '--check', 'lost-response', '--json'], copy));
  expect(shown.run).toBe((await runIds()).failed);
});

test("a run's id chooses that run, even if nothing failed in it", async () => {
  const { passed } = await runIds();
  expect(await replay(passed)).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining(`No check in run ${passed} failed.`),
  });
  expect((await replay(passed, '--check', 'says-it-is-there')).stdout).toContain('This check passed.');
  expect((await replay(passed, '--check', 'one-id')).stderr).toContain('It has says-it-is-there.');
});

test('an unknown run, and a folder without runs, are explained', async () => {
  expect(await replay('yesterday')).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('no run called yesterday'),
  });
  const untouched = await courseIn(await temporaryFolder(), '1');
  expect((await dsc(['replay'], untouched)).stderr).toContain("You haven't run dsc verify here yet.");
});

test('in a terminal, keys move through the steps, and stop at both ends', async () => {
  const { goTo, screen, broke, last } = await openReplay();
  await goTo(1, KEYS.home);
  expect(screen()).not.toContain('Seen: ');
  await goTo(2, KEYS.left + KEYS.right);
  await goTo(3, KEYS.down);
  await goTo(4, ' ');
  await goTo(3, KEYS.left);
  await goTo(2, KEYS.up);
  await goTo(last, KEYS.end);
  await goTo(last - 1, KEYS.right + KEYS.left);
  await goTo(1, KEYS.home);
  await goTo(broke, 'x');
});

test('Enter shows the whole message, where ↑ and ↓ keep the step, and Enter or Escape closes it', async () => {
  const { goTo, press, shows } = await openReplay();
  await goTo(2, KEYS.home + KEYS.right + KEYS.enter);
  await shows(/POST \/send\n\{\n {2}"to": "node\d".*Enter close/s);
  await goTo(3, KEYS.down + KEYS.down + KEYS.up + KEYS.right);

  press(KEYS.escape);
  await shows('Enter whole message');
  press(KEYS.enter);
  await shows('Enter close');
  press(KEYS.enter);
  await shows('Enter whole message');
});

test.for([
  ['q', 'q'],
  ['b', 'b'],
  ['Escape', KEYS.escape],
] as const)('%s quits', async ([, key]) => {
  const { press, ended } = await openReplay();
  press(key);
  expect(await ended).toBe(0);
});
