import { appendFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { heightOf } from '../../../src/cli/output/rows.ts';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { dsc, json } from '../../support/dsc.ts';
import type { StatusOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { dscInTerminal } from '../../support/terminal.ts';

async function solvedCourse(): Promise<string> {
  const workspace = join(await temporaryFolder(), 'course');
  await dsc(['start', '1', '--runtime', 'process', '--yes', '--dir', workspace], '/tmp');
  onTestFinished(async () => void (await dsc(['stop'], workspace)));
  await writeSolution(workspace, 1);
  return workspace;
}

test('all that a pass prints fits on one screen, with its progress', async () => {
  const { stdout, stderr, exitCode } = await dsc(['verify'], await solvedCourse());
  expect(exitCode).toBe(0);
  expect(stdout).toMatch(
    /✔ \.{5,} \d+ checks passed.*All \d+ checks passed.*survived.*\n( {2}· .*\n){3}.*Next/s,
  );
  expect(heightOf([stdout, stderr], 80)).toBeLessThan(24);
});

test('after a pass, the steps get working nodes, and Ctrl-C in a prediction harms neither them nor the loop', async () => {
  const workspace = await solvedCourse();
  const { type, shown, ended } = dscInTerminal([], workspace, 200);
  await shown('Enter send the requests');
  await dsc(['chaos', 'kill', 'node2'], workspace);
  type('\r');
  expect(await shown('Press Enter')).toMatch(/running your latest code.*"reply": "hello"/s);
  type('\r');
  await shown('step 2 of 5');
  for (const question of ['How many replies', 'the first one?', 'handled?']) {
    type('\r');
    await shown(question);
  }
  type('\r');
  await shown('node2 paused');
  type('\x03');
  await shown('Press Enter');
  expect(json<StatusOutput>(await dsc(['status', '--json'], workspace)).faults).toEqual([]);
  type('\r');
  await shown('step 2 of 5');
  await appendFile(join(workspace, 'typescript', 'messaging', 'inbox.ts'), '\nconst x = ;\n');
  await shown('SyntaxError');
  type('q');
  expect((await ended).exitCode).toBe(0);
});
