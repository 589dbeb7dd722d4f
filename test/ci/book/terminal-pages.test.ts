import { stripVTControlCharacters } from 'node:util';
import { Chalk } from 'chalk';
import widthOf from 'fast-string-width';
import { expect, test } from 'vitest';
import { GENERAL_NOTES } from '../../../src/book/directives/transcript.ts';
import { listPages } from '../../../src/book/pages/list-pages.ts';
import { readSources } from '../../../src/book/pages/sources.ts';
import { terminalPage } from '../../../src/book/pages/terminal.ts';
import { renderMarkdown } from '../../../src/cli/output/markdown.ts';

const paint = new Chalk({ level: 1 });
const pages = (await listPages()).map(({ path }) => path);
const sources = readSources();

test.each(pages)('%s fits the terminal', async (path) => {
  for (const language of ['typescript', 'python'] as const) {
    const markdown = await terminalPage(path, { language, withSolution: true }, sources);
    for (const width of [50, 80]) {
      const lines = stripVTControlCharacters(renderMarkdown(markdown, { paint, width })).split('\n');
      // A single word or a command can't be split across lines.
      const tooLong = lines.filter(
        (line) => widthOf(line) > width && !/^\W*(\S+|(npx )?dsc .*)$|\$ /.test(line),
      );
      expect(tooLong).toEqual([]);
      // Code is indented, and can contain any characters.
      expect(lines.filter((line) => /^(#+ |\S.*(\*\*|\]\(|\{\{#|\[!))/.test(line))).toEqual([]);
    }
  }
});

test.each([undefined, 'repairing-a-log'])(
  'an experiment appears once, with its setup, and so do the general notes (section: %s)',
  async (anchor) => {
    const reader = { language: 'typescript', withSolution: false, anchor } as const;
    const markdown = await terminalPage('consensus/14-log-replication.md', reader, sources);
    const once = ['restart node2 --set ELECTION_MIN_MS=9000', 'POST /command key=draft', ...GENERAL_NOTES];
    for (const text of once) expect(markdown.split(text), text).toHaveLength(2);
  },
);

test('the terminal shows what learners write only if they ask for it', async () => {
  const page = 'fundamentals/02-message-passing.md';
  const [first, solved] = await Promise.all(
    [false, true].map((withSolution) =>
      terminalPage(page, { language: 'typescript', withSolution }, sources),
    ),
  );
  expect(first).toContain('`npx dsc book chapter-2 --terminal --with-solution`');
  expect(first).not.toContain('function backoffMs');
  expect(solved).toContain('function backoffMs');
  const answer = 'Without the memory, the counter ends up well above 10';
  expect(first).not.toContain(answer);
  expect(solved).toContain(answer);
  const given = await terminalPage(
    'fundamentals/01-what-is-ds.md',
    { language: 'python', withSolution: false },
    sources,
  );
  expect(given).toContain('async def post');
});
