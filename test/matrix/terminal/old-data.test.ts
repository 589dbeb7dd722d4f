import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { StatusOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { dscInTerminal } from '../../support/terminal.ts';

const NOTE = /Your nodes keep their earlier data\. To start empty: (npx )?dsc start --wipe/;

test("a bug's damage outlives its fix, and the loop names the command that deletes it", async () => {
  const course = await temporaryFolder();
  const run = (command: string) => dsc(command.split(' '), course);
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

  const logs = async () => {
    let all = '';
    for (const { name } of nodes) all += (await run(`call ${name} GET /log`)).stdout;
    return all;
  };
  await writeFile(file, correct);
  const { type, shown, ended } = dscInTerminal([], course, 200);
  // On a busy machine, a whole pass can take longer than one wait allows.
  for (const progress of ['On live nodes, 1 of', 'On live nodes, 3 of']) await shown(progress);
  const passed = await shown('Enter send the requests');
  expect(passed).toMatch(NOTE);
  expect(passed).not.toContain('Enter first');
  expect(await logs()).toContain('"old"');

  expect((await run('start --wipe')).stdout).toContain('with empty data');
  type('\r');
  expect(await shown('Press Enter')).toMatch(/"index": \d\b/);
  expect(await logs()).not.toContain('"old"');
  type('\r');
  // The step before stays on the screen until this one is loaded, and it may have seen the nodes during their wipe.
  expect((await shown('Enter predict')).split('[break it]').at(-1)).not.toContain('Enter first');
  type('\r');
  await shown('Who leads after');
  type('\x03');
  await shown('Press Enter');
  type('\r');
  await shown('Enter predict');
  type('q');
  await ended;
});
