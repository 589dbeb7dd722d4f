import { Chalk } from 'chalk';
import { expect, test } from 'vitest';
import { paragraph, unbroken } from '../../../../../src/cli/output/paragraph.ts';
import { row } from '../../../../../src/cli/output/rows.ts';
import { CHAOS_USAGE } from '../../../../../src/session/faults/chaos-usage.ts';

test('words wrap at the width, and line up behind the lead', () => {
  expect(paragraph('  Why: ', 'node2 did not answer, so nobody knows what it did.', 32)).toBe(
    ['  Why: node2 did not answer, so', '       nobody knows what it did.'].join('\n'),
  );
});

test("without a terminal, lines don't wrap", () => {
  const long = 'word '.repeat(100).trim();
  expect(paragraph('  ', `${long}\nand more`, Infinity)).toBe(`  ${long}\n  and more`);
});

test("colors don't count as columns, and end with each line", () => {
  const paint = new Chalk({ level: 1 });
  const text = row('Seen', paint.red('one two three four five six'), { paint, width: 32 });
  expect(text).toBe(
    `  ${paint.bold('Seen     ')} ${paint.red('one two three four')}\n            ${paint.red('five six')}`,
  );
});

test('wide characters count as two columns', () => {
  expect(paragraph('', '你好你好 你好你好 你好你好', 20)).toBe('你好你好 你好你好\n你好你好');
});

test('if the lead is too long, the text goes below it', () => {
  expect(paragraph('  ✔ failures-are-not-remembered  ', 'the next one gets its chance', 34)).toBe(
    '  ✔ failures-are-not-remembered\n      the next one gets its chance',
  );
});

const COMMANDS = [
  'dsc start session-1 --lang ts --yes',
  'npx dsc verify 9 --only one-leader --seed 422103',
  'dsc simulate 9 --seed 4',
  'dsc chat --user alice --room general --node chat2',
  'docker compose down',
  'docker rm -f dsc-messages-node1',
  ...Object.entries(CHAOS_USAGE).map(([name, { args }]) => `dsc chaos ${name} ${args}`.trim()),
];

test.each(COMMANDS)('"%s" stays on one line', (command) => {
  for (const text of [`Fix your code, then: ${command}`, `See whether ${command}, or wait, helps.`]) {
    for (let width = 24; width < 80; width++) expect(paragraph('', text, width)).toContain(command);
  }
});

test('a path with spaces stays on one line', () => {
  const path = 'my own course/typescript/messaging/retry.ts:12';
  expect(paragraph('', `backoff: ${unbroken(path)}`, 30)).toBe(`backoff:\n${path}`);
});
