import { expect, test } from 'vitest';
import { spawnDsc } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { dscInTerminal } from '../../support/terminal.ts';

const PAGER = 'cat >/dev/null; echo in the pager';
const SECTION = ['book', 'chapter-2#duplicates', '--terminal'];

test.for([
  { when: 'is too long for the terminal', variables: { PAGER, LINES: '5' }, shown: 'in the pager' },
  { when: 'fits', variables: { PAGER, LINES: '500' }, shown: 'Deduplication' },
  { when: 'is too long, but PAGER is empty', variables: { PAGER: '', LINES: '5' }, shown: 'Deduplication' },
])('if a text $when, the terminal shows $shown', async ({ variables, shown }) => {
  const { all } = await dscInTerminal(SECTION, await temporaryFolder(), 80, variables).ended;
  expect(all!.split(/\r?\n/)[0]).toBe(shown);
});

test('a pipe never gets a pager', async () => {
  expect((await spawnDsc(SECTION, await temporaryFolder(), { PAGER })).stdout).toMatch(/^Deduplication/);
});
