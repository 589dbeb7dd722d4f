import { stripVTControlCharacters } from 'node:util';
import { Chalk } from 'chalk';
import { expect, test } from 'vitest';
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
