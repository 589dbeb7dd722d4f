import { join } from 'node:path';
import { expect, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { createWorkspace } from '../../../src/course/workspace/workspace.ts';
import { replaceIn } from '../../support/checkout.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { dscInTerminal } from '../../support/terminal.ts';

const VERIFY = ['verify', '8', 'onRequestVoteResponse', '--seed', '1'];
const CAUSE_AND_HARM = /✖ onRequestVoteResponse.*\bnode +\{.*\bmessage +\{.*In a cluster with your function/s;

/** A course whose candidates count refusals as votes. */
async function course(): Promise<string> {
  const workspace = await createWorkspace(join(await temporaryFolder(), 'course'), ['typescript']);
  await writeSolution(workspace, 8);
  await replaceIn(join(workspace, 'typescript/consensus/election.ts'), 'if (!data.voteGranted) return;', '');
  return workspace;
}

test.each([
  [80, 24],
  [90, 13],
])('in %i by %i, the failing input is on the screen when dsc verify ends', async (columns, rows) => {
  const { shown } = dscInTerminal(VERIFY, await course(), columns, { LINES: String(rows) });
  const lines = (await shown('dsc replay')).split('\n');
  // The prompt takes a line.
  expect(lines.slice(1 - rows).join('\n')).toMatch(CAUSE_AND_HARM);
});

test('in 13 lines, the loop shortens a long argument to show the next one', async () => {
  const { shown } = dscInTerminal([...VERIFY, '--watch'], await course(), 90, { LINES: '13' });
  const lines = (await shown('Press s to watch.')).split('\n');
  expect(lines.slice(-13).join('\n')).toMatch(CAUSE_AND_HARM);
});
