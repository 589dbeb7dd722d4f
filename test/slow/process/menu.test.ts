import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { dsc, json } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { dscInTerminal } from '../../support/terminal.ts';

test('dsc without a command is a menu, which returns after each action and asks before it replaces nodes', async () => {
  const workspace = join(await temporaryFolder(), 'course');
  await dsc(['start', 'session-1', '--runtime', 'process', '--yes', '--dir', workspace], '/tmp');
  onTestFinished(async () => void (await dsc(['stop'], workspace)));
  const { type, shown, ended } = dscInTerminal([], workspace);
  /** Selects the entry that starts with these letters. @returns the menu */
  const choose = async (question: string, entry: string) => {
    await shown(question);
    type(entry[0]!);
    const menu = await shown(`❯ ${entry}`);
    type('\r');
    return menu;
  };

  await shown('3 nodes running as local processes');
  const menu = await choose('What next?', 'Break something');
  for (const entry of ['Verify', 'Watch', 'Read', 'Quiz', 'Next', 'Stop', 'Other', 'Exit']) {
    expect(menu).toContain(entry);
  }
  expect(await choose('Break what?', 'pause node2')).toContain('kill-leader');
  await shown('2 of 3 nodes running');
  await choose('What next?', 'Next');
  await shown('Stop your session 1 nodes and start session 2');
  type('n\r');
  await shown('2 of 3 nodes running');
  await choose('What next?', 'Other sessions');
  expect(await choose('Which session?', 'Back')).toContain('ch. 11-13');
  await choose('What next?', 'Exit');
  expect((await ended).exitCode).toBe(0);
  expect(json(await dsc(['status', '--json'], workspace)).session).toBe(1);
});

test("without a terminal, dsc without a command says what's running and what to type", async () => {
  const workspace = join(await temporaryFolder(), 'course');
  await dsc(['start', 'session-1', '--runtime', 'process', '--yes', '--dir', workspace], '/tmp');
  const running = await dsc([], workspace);
  expect(running.stdout).toMatch(
    /^Session 1: .*\nts · 3 nodes running as local processes · not verified yet\n/,
  );
  expect(running.stdout).toMatch(/Next: dsc verify$/);
  await dsc(['stop'], workspace);
  expect((await dsc([], workspace)).stdout).toContain('no nodes running');
});
