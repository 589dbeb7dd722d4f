import { stripVTControlCharacters } from 'node:util';
import widthOf from 'fast-string-width';
import { expect, test } from 'vitest';
import { courseMidway } from '../../support/course-midway.ts';
import { dscInTerminal } from '../../support/terminal.ts';

async function screenOf(words: string[], cwd: string, columns: number): Promise<string> {
  const { all } = await dscInTerminal(words, cwd, columns).ended;
  return stripVTControlCharacters(all!).replaceAll('\r', '');
}

test('list fits in a terminal, and leaves out columns only if it has to', async () => {
  const { course } = await courseMidway();
  for (const [columns, firstLine] of [
    [80, /^ +session +passed +in +runs +hints +quiz$/],
    [50, /^ +session +passed$/],
    [36, /^ ✔ +1 +Timeouts, retries, and/],
  ] as const) {
    const lines = (await screenOf(['list'], course, columns)).split('\n');
    expect(lines[0]).toMatch(firstLine);
    expect(lines.filter((line) => widthOf(line) > columns)).toEqual([]);
    expect(lines.length).toBeLessThan(24);
  }
});
