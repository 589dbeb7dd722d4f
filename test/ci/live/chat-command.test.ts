import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { deriveTree } from '../../../src/course/derive/derive-tree.ts';
import { writeTree } from '../../../src/machine/files/files.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { until } from '../../../src/machine/wait.ts';
import { dsc, json, TEST_ENVIRONMENT } from '../../support/dsc.ts';
import type { StartOutput } from '../../support/outputs.ts';

const WITHIN_MS = 30_000;
let workspace = '';

beforeAll(async () => {
  workspace = await realpath(await mkdtemp(join(tmpdir(), 'dsc-chat-command-')));
  const start = ['start', 'session-7', '--dir', workspace, '--yes', '--runtime', 'process', '--json'];
  expect(json<StartOutput>(await dsc(start, '/')).nodes).toMatchObject({
    chat1: expect.any(String),
    chat2: expect.any(String),
  });
  await writeTree(
    join(workspace, 'typescript'),
    await deriveTree('typescript', { session: 7, kind: 'snapshot' }),
  );
  expect((await dsc(start, '/')).exitCode).toBe(0);
});

afterAll(async () => {
  await dsc(['stop'], workspace);
  await rm(workspace, { recursive: true });
});

/** Runs `dsc chat` without a terminal. */
function chat(...words: string[]) {
  const child = spawn(process.execPath, [packagePath('bin', 'dsc.js'), 'chat', ...words], {
    cwd: workspace,
    env: { ...process.env, ...TEST_ENVIRONMENT },
  });
  const ended = once(child, 'close').then(([code]) => code as number | null);
  let [stdout, stderr] = ['', ''];
  child.stdout.on('data', (text) => (stdout += text));
  child.stderr.on('data', (text) => (stderr += text));
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await ended;
  });
  const shows = (text: string) =>
    until(() => (stdout + stderr).includes(text), {
      withinMs: WITHIN_MS,
      what: `"${text}" in ${stdout}${stderr}`,
    });
  const say = (line: string) => child.stdin.write(`${line}\n`);
  return { child, ended, say, shows, stdout: () => stdout };
}

test('two people chat on two servers, and one of them stays while that server restarts', async () => {
  const alice = chat('--user', 'alice', '--room', 'general');
  const bob = chat('--user', 'bob', '--room', 'general', '--node', 'chat2');
  await alice.shows('bob is here');
  const carol = chat('--user', 'carol', '--room', 'general', '--node', 'chat2');
  await bob.shows('you are in "general"');
  await bob.shows('carol is here');
  alice.say('hello');
  await bob.shows('#1 alice: hello');
  bob.say('one \u001b[31mred\u001b[0m line');
  await alice.shows('#2 bob: one  [31mred [0m line');
  await dsc(['chaos', 'kill', 'chat2'], workspace);
  await bob.shows('disconnected');
  bob.say('said into the void');
  await bob.shows('"said into the void" is waiting');
  carol.child.kill('SIGKILL');
  await dsc(['chaos', 'restart', 'chat2'], workspace);
  await alice.shows('#3 bob: said into the void');
  await bob.shows('#3 bob: said into the void');
  await bob.shows('carol is gone');
  bob.child.kill('SIGINT');
  expect(await bob.ended).toBe(0);
  await alice.shows('bob is gone');
  alice.child.stdin.end();
  expect(await alice.ended).toBe(0);
  expect(alice.stdout().split('\n').filter(Boolean)).toHaveLength(3);
});

test('all input from a program is sent, and each event is a line of JSON', async () => {
  const program = chat('--user', 'program', '--room', 'elsewhere', '--json');
  for (const n of [1, 2, 3]) program.say(`line ${n}`);
  program.child.stdin.end();
  expect(await program.ended).toBe(0);
  const events = program
    .stdout()
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  const messages = events.filter(({ event }) => event === 'message');
  expect(messages.map(({ sequenceNumber, content }) => [sequenceNumber, content])).toEqual([
    [1, 'line 1'],
    [2, 'line 2'],
    [3, 'line 3'],
  ]);
  expect(events).toContainEqual({ event: 'presence', userId: 'program', status: 'online' });
  expect(events).toContainEqual({ event: 'status', state: 'joined' });
});
