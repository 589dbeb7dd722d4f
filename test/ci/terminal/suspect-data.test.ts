import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { StatusOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { dscInTerminal } from '../../support/terminal.ts';

const NOTE = /Code that hadn't passed ran on your nodes' data\. To start empty: (npx )?dsc start/;

test("a bug's damage outlives its fix, until the loop has said so and begins with empty nodes", async () => {
  const course = await temporaryFolder();
  const run = (command: string) => dsc(command.split(' '), course);
  const code = async () => json<StatusOutput>(await run('status --json')).code;
  onTestFinished(async () => void (await run('stop')));
  await run('start 9 --yes --runtime process');
  await writeSolution(course, 9);

  // With this bug, a follower appends an entry each time that it arrives.
  const file = join(course, 'typescript/consensus/replication.ts');
  const correct = await readFile(file, 'utf8');
  await writeFile(file, correct.replace(/.*continue;\n.*cutFrom.*\n/, ''));
  await run('chaos restart all');
  await run('chaos delay 100ms');
  const { nodes } = json<StatusOutput>(await run('status --json'));
  const isDamaged = async ({ url }: { url: string }) => {
    await fetch(`${url}/command`, { method: 'POST', body: JSON.stringify({ key: 'old', value: 'data' }) });
    const log = (await (await fetch(`${url}/log`)).json()) as { index: number }[];
    return log.some(({ index }, position) => index !== position + 1);
  };
  await expect.poll(() => Promise.all(nodes.map(isDamaged))).toContain(true);
  await run('chaos heal');
  expect(await code()).toBe('yours');

  const logs = async () =>
    (await Promise.all(nodes.map(async ({ url }) => (await fetch(`${url}/log`)).text()))).join();
  await writeFile(file, correct);
  const { type, shown, ended } = dscInTerminal([], course, 200);
  // On a busy machine, a whole pass can take longer than one wait allows.
  for (const progress of ['On live nodes, 1 of', 'On live nodes, 3 of']) await shown(progress);
  const passed = await shown('Enter send the requests');
  expect(passed).toMatch(NOTE);
  expect(passed).toContain("Enter first deletes your nodes' data");
  expect(await code()).toBe('suspect-data');
  expect(await logs()).toContain('"old"');

  type('\r');
  expect(await shown('Press Enter')).toMatch(/with empty data.*"index": \d\b/s);
  expect(await logs()).not.toContain('"old"');
  expect(await code()).toBe('yours');
  type('\r');
  expect(await shown('Enter predict')).not.toContain('Enter first');
  type('\r');
  await shown('Who leads after');
  type('\x03');
  await shown('Press Enter');
  type('\r');
  await shown('Enter predict');
  type('q');
  await ended;
});
