import { cp } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { dsc, json } from '../../support/dsc.ts';
import { KEYS } from '../../support/made-up-terminal.ts';
import type { ReplayOutput } from '../../support/outputs.ts';
import { course, runIds } from '../../support/replay-command.ts';
import { startCommand } from '../../support/running-command.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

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

test('--check finds the latest run in which that check failed', async () => {
  const copy = await temporaryFolder();
  await cp(course, copy, { recursive: true, verbatimSymlinks: true });
  await dsc(['verify', '--simulated', '--only', 'one-id'], copy);
  const shown = json<ReplayOutput>(await dsc(['replay', '--check', 'lost-response', '--json'], copy));
  expect(shown.run).toBe((await runIds()).failed);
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
