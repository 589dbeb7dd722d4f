import { execa } from 'execa';
import { expect, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';

/** Calls the preprocessor the way mdBook does. */
const mdbook = (words: string[], input = '') =>
  execa(process.execPath, [packagePath('bin', 'dsc.js'), 'preprocess', ...words], { input, reject: false });

const page = (path: string | null, content: string) => ({
  Chapter: {
    name: 'x',
    path,
    source_path: path,
    content,
    number: null,
    parent_names: [],
    sub_items: [] as unknown[],
  },
});

const given = (...items: unknown[]) => {
  const config = { book: { title: 'x', src: 'src' }, preprocessor: { dsc: { command: 'x' } } };
  return JSON.stringify([
    { root: packagePath('book'), config, renderer: 'html', mdbook_version: '0.5.4' },
    { items },
  ]);
};

test('other renderers get plain Markdown, with both languages, the quiz, and the Compose file', async () => {
  expect((await mdbook(['supports', 'epub'])).exitCode).toBe(0);
  const source = '# M { #m }\n\n{{#code\nbackoff How long:\n}}\n\n{{#quiz}}\n\n{{#compose 00-messages}}\n';
  const input = given(page('fundamentals/02-message-passing.md', source)).replace('"html"', '"epub"');
  const { content } = JSON.parse((await mdbook([], input)).stdout).items[0].Chapter;
  expect(content).toMatch(/```typescript\n[\s\S]*backoffMs[\s\S]*```python\n[\s\S]*def backoff_ms/);
  expect(content).toMatch(/\*\*8\.\*\* [\s\S]*\) is the right answer\.[\s\S]*```yaml\n[\s\S]*services:/);
  expect(content).not.toMatch(/\{\{#|\{ #|<(pre|form|div)/);
});

test('a book without directives is returned unchanged', async () => {
  const parent = page('a.md', '# A\n\nsee [b](b.md#b)\n');
  parent.Chapter.sub_items.push(page('b.md', '# B\n'), page(null, ''));
  const items = [{ PartTitle: 'One' }, parent, 'Separator'];
  const { stdout, exitCode } = await mdbook([], given(...items));
  expect(JSON.parse(stdout)).toEqual({ items });
  expect(exitCode).toBe(0);
});

test('directives are filled in, even in nested chapters', async () => {
  const parent = page('a.md', '# A\n');
  parent.Chapter.sub_items.push(
    page('fundamentals/02-message-passing.md', '# M\n\n{{#code\nbackoff How long:\n}}\n\n{{#quiz}}\n'),
  );
  const { stdout } = await mdbook([], given(parent));
  const { content } = JSON.parse(stdout).items[0].Chapter.sub_items[0].Chapter;
  expect(content).toMatch(/Session 1\. Plan on \d0 minutes/);
  expect(content).toMatch(
    /data-language="typescript"[\s\S]*<summary>Our version: How long<\/summary>\n\n<pre>[\s\S]*backoffMs/,
  );
  expect(content).toMatch(/data-language="python"[\s\S]*<pre>[\s\S]*def backoff_ms/);
  expect(content).toContain('<form class="quiz"');
  expect(content).not.toMatch(/ANCHOR|@exercise|\{\{#/);
});

test('all problems are reported with file and line, and no book is returned', async () => {
  const { stdout, stderr, exitCode } = await mdbook(
    [],
    given(page('a.md', '# A\n\n{{#nothing}}\n\n[x](#y)\n')),
  );
  expect(stdout).toBe('');
  expect(stderr).toMatch(/^book\/src\/a\.md:3: there is no directive/m);
  expect(stderr).toMatch(/^book\/src\/a\.md:5: #y: /m);
  expect(exitCode).toBe(1);
});

test('each row of the schedule has as many cells as its header, and each class takes 90 minutes', async () => {
  const plans = Array.from({ length: 10 }, (_, index) => `{{#plan ${index + 1}}}`);
  const { stdout } = await mdbook([], given(page('a.md', `# A\n\n{{#schedule}}\n\n${plans.join('\n\n')}\n`)));
  const content: string = JSON.parse(stdout).items[0].Chapter.content;
  const tables = content.match(/(?:^\|.*\n?)+/gm)!;
  expect(tables.length).toBeGreaterThan(10);
  for (const plan of tables.slice(1)) {
    expect(plan.match(/(?<=\| )\d+(?= \|)/g)!.reduce((sum, minutes) => sum + Number(minutes), 0)).toBe(90);
  }
  for (const table of tables) {
    const bars = table
      .trim()
      .split('\n')
      .map((row) => row.match(/(?<!\\)\|/g)!.length);
    expect(new Set(bars).size).toBe(1);
  }
});
