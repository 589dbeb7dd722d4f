import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { HEADINGS } from '../../../src/stack/runtime.ts';
import { solvedCourse } from '../../suites/own-cluster.ts';
import { dscInTerminal } from '../../support/terminal.ts';

const NOTE = 'keep their earlier data';

test('a pass empties disks that have only terms and votes', async () => {
  const { run, status } = await solvedCourse(8, '--runtime process');
  await expect.poll(async () => (await status()).nodes.map(({ health }) => health?.role)).toContain('leader');
  const { exitCode, stdout } = await run('verify');
  expect(exitCode, stdout).toBe(0);
  expect(stdout).not.toContain(NOTE);
  expect((await run('logs')).stdout).toContain(HEADINGS.wiped);
});

test("a pass mentions only a client's data, keeps it, and invites the learner to chat", async () => {
  const { course, run, status, spawn } = await solvedCourse(7, '--runtime process');
  expect(await run('verify')).toMatchObject({ exitCode: 0, stdout: expect.not.stringContaining(NOTE) });

  const client = spawn('chat --user alice --room garden');
  client.stdin.end('hello\n');
  await client;
  await appendFile(join(course, 'typescript/main.ts'), '// An edit whose live checks are interrupted.\n');
  const verify = spawn('verify');
  await expect.poll(async () => (await status()).code).toBe('checks');
  verify.kill('SIGINT');
  await verify;

  const { type, shown, ended } = dscInTerminal([], course, 200);
  await shown('On live nodes, 1 of');
  const screen = await shown('Enter join from here');
  expect(screen).toContain(NOTE);
  expect(screen).toContain(`${(await status()).nodes[0]!.url}/?userId=alice`);
  expect(screen).not.toContain('Enter first');
  const messages = async () => (await run('call chat1 GET /rooms/garden/messages')).stdout;
  await expect.poll(messages).toContain('hello');
  type('q');
  await ended;
});
