import { stripVTControlCharacters } from 'node:util';
import { Chalk } from 'chalk';
import widthOf from 'fast-string-width';
import { expect, test } from 'vitest';
import { listPages } from '../../../../../src/book/pages/list-pages.ts';
import { readSources } from '../../../../../src/book/pages/sources.ts';
import { terminalPage } from '../../../../../src/book/pages/terminal.ts';
import { inline } from '../../../../../src/cli/output/inline.ts';
import { renderMarkdown } from '../../../../../src/cli/output/markdown.ts';

const plain = new Chalk({ level: 0 });
const paint = new Chalk({ level: 1 });

test('emphasis and code are shown without their marks', () => {
  const text = 'It **must** be *one* `receive(id)`, 2 * 3 times';
  expect(inline(text, paint)).toBe(
    `It ${paint.bold('must')} be ${paint.italic('one')} ${paint.cyan('receive(id)')}, 2 * 3 times`,
  );
  expect(inline(text, plain)).toBe('It must be one `receive(id)`, 2 * 3 times');
});

test('bullets, quotes, and cells wrap below their first word', () => {
  const markdown = `
- a bullet that is too long for one line
  1. one inside it, which is too long as well

> A quote that is too long for one line.

| who | what it said |
| --- | ---: |
| node1 | nothing at all for a whole second |
| node2 | yes |
`;
  expect(renderMarkdown(markdown, { paint: plain, width: 32 })).toBe(`  • a bullet that is too long
    for one line
      1. one inside it, which is
         too long as well

│ A quote that is too long for
│ one line.

who                 what it said
─────  ─────────────────────────
node1       nothing at all for a
                    whole second

node2                        yes`);
});

test("commands don't wrap, and long lines of code continue with a deeper indent", () => {
  const command = `$ dsc call node1 POST /send -d '{"to":"node2"}'`;
  const markdown = `\`\`\`console\n${command}\n\`\`\`\n\`\`\`typescript\n  if (late) throw new NoAnswer(reason);\n\`\`\``;
  expect(renderMarkdown(markdown, { paint: plain, width: 32 })).toBe(
    `  ${command}\n\n    if (late) throw new\n        NoAnswer(reason);`,
  );
});

test('the terminal shows what learners write only if they ask for it', async () => {
  const page = 'fundamentals/02-message-passing.md';
  const [first, solved] = await Promise.all(
    [false, true].map((withSolution) => terminalPage(page, { language: 'typescript', withSolution })),
  );
  expect(first).toContain('`npx dsc book chapter-2 --terminal --with-solution`');
  expect(first).not.toContain('function backoffMs');
  expect(solved).toContain('function backoffMs');
  const answer = 'Without the memory, the counter ends up well above 10';
  expect(first).not.toContain(answer);
  expect(solved).toContain(answer);
  const given = await terminalPage('fundamentals/01-what-is-ds.md', {
    language: 'python',
    withSolution: false,
  });
  expect(given).toContain('async def post');
});

test.each([
  ['typescript', 'const', "const a: Set<string> = b && `&lt;`; /* it's\nlong */"],
  ['python', 'def', 'def f(a) -> str:\n    return "<b>&amp;"'],
  ['json', 'true', '{"a": true}'],
  ['yaml', 'true', 'init: true'],
])('%s is colored, and its text stays the same', (language, keyword, code) => {
  const markdown = `~~~${language}\n${code}\n~~~`;
  const colored = renderMarkdown(markdown, { paint, width: 80 });
  expect(colored).toContain(paint.blue(keyword));
  expect(stripVTControlCharacters(colored)).toBe(renderMarkdown(markdown, { paint: plain, width: 80 }));
});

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
