import { appendFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { HEADINGS } from '../../../src/stack/runtime.ts';
import { solvedCourse } from '../../suites/own-cluster.ts';
import { dscInTerminal } from '../../support/terminal.ts';

test("a pass warns only about a client's data, and invites the learner to chat even then", async () => {
  const { course, run, status, spawn } = await solvedCourse(7, '--runtime process');
  const file = join(course, 'typescript/main.ts');
  const passed = await readFile(file, 'utf8');
  const undoEdit = async () => {
    await writeFile(file, passed);
    await run('chaos restart all');
  };

  expect(await run('verify')).toMatchObject({ exitCode: 0 });
  expect((await status()).code).toBe('yours');
  expect((await run('logs')).stdout).toContain(HEADINGS.wiped);

  const client = spawn('chat --user alice --room garden');
  client.stdin.end('hello\n');
  await client;
  await appendFile(file, '// An edit whose live checks are interrupted.\n');
  const verify = spawn('verify');
  await expect.poll(async () => (await status()).code).toBe('checks');
  verify.kill('SIGINT');
  await verify;
  await undoEdit();
  expect((await status()).code).toBe('yours');

  await appendFile(file, '// An edit that is never checked.\n');
  await run('chaos restart all');
  await undoEdit();
  const { type, shown, ended } = dscInTerminal([], course, 200);
  await shown('On live nodes, 1 of');
  const screen = await shown('Enter join from here');
  expect(screen).toMatch(/hadn't passed.*userId=alice.*Enter first deletes your nodes' data/s);
  expect((await status()).code).toBe('suspect-data');
  type('q');
  await ended;
});
