import { expect, test } from 'vitest';
import { startCommand } from '../../support/running-command.ts';
import { madeUpNodes, sharedNodes } from '../../support/running-nodes.ts';

const { course, run } = await sharedNodes(7);

const chat = (options: string) => startCommand(`chat ${options}`, course, { isTTY: false });

test('--node chooses the server, and what you say during its outage arrives after its restart', async () => {
  // The sequencer of this room is chat1.
  await run('chaos kill chat2');
  const alice = chat('--user alice --room cellar');
  const bob = chat('--user bob --room cellar --node chat2');
  await expect.poll(alice.output).toContain('you are in "cellar"');
  await expect.poll(bob.output).toContain('disconnected');
  bob.press('anyone there?\n');
  await expect.poll(bob.output).toContain('"anyone there?" is waiting');

  await run('chaos restart chat2');
  await expect.poll(alice.output).toContain('#1 bob: anyone there?');
});

test('in a session without a chat, it says where the chat begins', async () => {
  const store = await madeUpNodes('3');
  expect(await store.run('chat --user ann --room garden')).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('dsc start session-6'),
  });
});
