import { afterEach, expect, test } from 'vitest';
import { KEYS } from '../../support/made-up-terminal.ts';
import { startCommand } from '../../support/running-command.ts';
import { sharedNodes } from '../../support/running-nodes.ts';

const { course, run, faults } = await sharedNodes(1);

afterEach(async () => {
  await run('chaos heal');
  await run('chaos restart');
});

async function openTop() {
  const top = startCommand('top', course);
  await top.shows(/▸1 . node1 +running.*node3 +running/s);
  /** Presses keys, and waits until the screen shows their effect. */
  const after = async (keys: string, effect: RegExp) => {
    top.press(keys);
    await top.shows(effect);
  };
  return { ...top, after };
}

test('arrows and digits select a node, and stop at the first and the last', async () => {
  const { after } = await openTop();
  await after(KEYS.down, /▸2 .*k kill node2/s);
  await after('9', /▸3 .*k kill node3/s);
  await after(KEYS.down + KEYS.up, /▸2 /);
  await after('1', /▸1 /);
  await after(KEYS.up + KEYS.down, /▸2 /);
});

test('p pauses the selected node, and u lets it continue', async () => {
  const { after } = await openTop();
  await after('2p', /node2 +paused.*node2 is paused.*u resume node2/s);
  expect(await faults()).toEqual(['node2 paused']);
  await after('u', /node2 +running.*node2 is running again/s);
  expect(await faults()).toEqual([]);
});

test('k kills the selected node, and r restarts it', async () => {
  const { after } = await openTop();
  await after('3k', /node3 +dead.*node3 was killed[^\n]*\nq quit +r restart node3/s);
  expect(await faults()).toEqual(['node3 killed']);
  await after('r', /node3 +running.*node3 was restarted/s);
  expect(await faults()).toEqual([]);
});

test('i isolates the selected node, and h heals it', async () => {
  const { after } = await openTop();
  await after('2i', /⚡ node2 isolated.*No messages pass.*h heal/s);
  await after('h', /Undone: node2 isolated/);
  expect(await faults()).toEqual([]);
});

test("pasted text isn't taken for keys", async () => {
  const { after } = await openTop();
  await after(`\x1b[200~3q\x1b[201~${KEYS.down}`, /▸2 /);
});

test.for([
  ['q', 'q'],
  ['Escape', KEYS.escape],
  ['Ctrl-C', KEYS.ctrlC],
] as const)('%s quits', async ([, key]) => {
  const { press, ended } = await openTop();
  press(key);
  expect(await ended).toBe(0);
});

test('without a terminal, top prints a line for each event, and with --json, a line of JSON', async () => {
  const plain = startCommand('top', course, { isTTY: false });
  const forPrograms = startCommand('top --json', course);
  const events = () =>
    forPrograms
      .output()
      .split('\n')
      .slice(0, -1)
      .map((line) => JSON.parse(line));
  await expect.poll(plain.output).toContain('node3: running');
  await expect.poll(events).toContainEqual(expect.objectContaining({ type: 'nodes' }));

  // top might not be listening to the proxy yet, so each try sends another message.
  const afterSending = (look: () => unknown) => () =>
    run('call node2 POST /send to=node3 type=echo data=hi').then(look);
  await expect.poll(afterSending(plain.output)).toContain('node2 -> node3');
  await expect
    .poll(afterSending(events))
    .toContainEqual(expect.objectContaining({ type: 'message', from: 'node2', to: 'node3' }));
});
