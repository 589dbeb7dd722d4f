/** Python learners read Python's names, in the browser, in the terminal, and in quizzes. */
import { JSDOM } from 'jsdom';
import { marked } from 'marked';
import { expect, test } from 'vitest';
import { listPages } from '../../../src/book/pages/list-pages.ts';
import { readSources } from '../../../src/book/pages/sources.ts';
import { terminalPage } from '../../../src/book/pages/terminal.ts';
import { PlainBook } from '../../../src/book/server/plain-book.ts';
import { solutionFiles } from '../../../src/course/derive/derive-tree.ts';
import { wordsOf } from '../../../src/course/source/words.ts';
import { createWorkspace } from '../../../src/course/workspace/workspace.ts';
import { dsc } from '../../support/dsc.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const reading = readSources();
const { chapters } = await reading;
const book = new PlainBook();

/** The contract and the tickets are about what nodes send. */
const pages = (await listPages()).map(({ path }) => path).filter((path) => !/^promises|on-call/.test(path));

async function wordsIn(language: 'typescript' | 'python'): Promise<Set<string>> {
  const extension = language === 'python' ? '.py' : '.ts';
  const files = [...(await solutionFiles(language))].filter(([path]) => path.endsWith(extension));
  return new Set(files.flatMap(([, source]) => wordsOf(source, language)));
}
const [inTypeScript, inPython] = await Promise.all([wordsIn('typescript'), wordsIn('python')]);

/** Names that a page spells like this on purpose: the Raft paper's, a JSON field, TypeScript's own, and those in commands. */
const MEANT = /nextIndex, matchIndex|"upTo"|In TypeScript, `?findIndex|dsc (verify|simulate) \w+/g;

/** TypeScript's syntax, and the names that only its solutions have. */
function leaksIn(text: string): string[] {
  const checked = text.replace(MEANT, '');
  const names = checked.match(/\b[a-z]+[A-Z]\w*/g) ?? [];
  const syntax = checked.match(/\bconst \w+ =|\bthis\.#?[a-z]\w*/g) ?? [];
  return [...names.filter((name) => inTypeScript.has(name) && !inPython.has(name)), ...syntax];
}

/** The text of a page for a reader who has chosen Python, without the output that it quotes. */
function asShown(html: string): string {
  const page = JSDOM.fragment(html);
  for (const hidden of page.querySelectorAll('script, [data-language=typescript], .language-text'))
    hidden.remove();
  for (const name of page.querySelectorAll('[data-python]'))
    name.textContent = name.getAttribute('data-python');
  return page.textContent ?? '';
}

test.each(pages)('%s shows no TypeScript to a Python learner', async (path) => {
  const markdown = await terminalPage(path, { language: 'python', withSolution: true }, reading);
  expect(leaksIn(asShown(marked.parse(markdown, { async: false })))).toEqual([]);
  expect(leaksIn(asShown((await book.page(`/${path.replace('.md', '.html')}`))!))).toEqual([]);
});

test('the contract keeps the spelling of its fields', async () => {
  const contract = await terminalPage(
    'promises/consensus.md',
    { language: 'python', withSolution: false },
    reading,
  );
  expect(contract).toContain('`commitIndex`');
  expect(await book.page('/promises/consensus.html')).not.toContain('data-python');
});

test("a quiz uses the course folder's language", async () => {
  const workspace = await createWorkspace(await temporaryFolder(), ['python']);
  const { quiz } = chapters.find(({ name }) => name === '14-log-replication')!;
  const { stdout } = await dsc(['quiz', 'chapter-14', '--answers', 'a'.repeat(quiz.length)], workspace);
  expect(stdout).toContain('`next_index`');
  expect(leaksIn(stdout)).toEqual([]);
});
