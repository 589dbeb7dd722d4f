import { execa } from 'execa';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';
import { KEYS } from '../../support/made-up-terminal.ts';
import { BEHIND_DEAD_PROXY } from '../../support/other-machines.ts';
import { startCommand } from '../../support/running-command.ts';
import { sharedNodes } from '../../support/running-nodes.ts';

const { course, run } = await sharedNodes(7);

const chat = (options: string) => startCommand(`chat ${options}`, course, { isTTY: false });

test('people in a room see each other come, talk, and go, and another room sees none of it', async () => {
  const alice = chat('--user alice --room garden');
  const bob = chat('--user bob --room garden --node chat2');
  const carol = chat('--user carol --room attic');
  await expect.poll(alice.output).toContain('bob is here');
  await expect.poll(carol.output).toContain('you are in "attic"');

  alice.press(' \nhello\x07there\n');
  await expect.poll(bob.output).toContain('#1 alice: hello there');
  bob.interrupt();
  expect(await bob.ended).toBe(0);
  await expect.poll(alice.output).toContain('bob is gone');
  expect(carol.output()).not.toContain('alice');
});

test("a program's input is all sent before the command ends, and --json prints each event", async () => {
  const program = chat('--user program --room hall --json');
  program.press('one\ntwo\n');
  program.endInput();
  expect(await program.ended).toBe(0);
  const events = program
    .output()
    .split('\n')
    .filter((line) => line.startsWith('{'))
    .map((line) => JSON.parse(line));
  expect(events.filter(({ event }) => event === 'message')).toMatchObject([
    { userId: 'program', sequenceNumber: 1, content: 'one' },
    { userId: 'program', sequenceNumber: 2, content: 'two' },
  ]);
});

test("the chat is reached directly, whatever Node's proxy is", async () => {
  const words = [packagePath('bin/dsc.js'), 'chat', '--user=ann', '--room=office'];
  const options = { cwd: course, env: BEHIND_DEAD_PROXY, input: 'hi\n', timeout: 60_000 };
  expect((await execa(process.execPath, words, options)).stdout).toContain('ann: hi');
});

test('in a terminal, there is a prompt, and Ctrl-C leaves the room', async () => {
  const dan = startCommand('chat --user dan --room kitchen', course);
  await expect.poll(dan.output).toMatch(/you are in "kitchen".*dan> /s);
  dan.press(KEYS.ctrlC);
  expect(await dan.ended).toBe(0);
});

test.for([
  ['an unknown server', '--user ann --room garden --node chat9', 'This stack has chat1, chat2.'],
  ['a missing room', '--user ann', '--room'],
  ["a name that's too long", `--user ${'a'.repeat(129)} --room garden`, 'Choose a name'],
] as const)('%s is explained', async ([, options, advice]) => {
  expect(await run(`chat ${options}`)).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining(advice),
  });
});
