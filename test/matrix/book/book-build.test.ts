import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { copyCheckout, replaceIn, shortenBook } from '../../support/checkout.ts';

let checkout = '';

beforeAll(async () => {
  checkout = await copyCheckout();
  const git = (...args: string[]) => execa('git', args, { cwd: checkout });
  await git('init');
  await git('remote', 'add', 'origin', 'git@github.com:someone/dsc.git');
});

afterAll(() => rm(checkout, { recursive: true }));

const build = () =>
  execa(process.execPath, [join(checkout, 'bin/dsc.js'), 'book', '--build'], {
    cwd: checkout,
    reject: false,
    env: { NO_COLOR: '1' },
  });

/** The first build installs mdBook, which takes minutes if it has to be compiled. And builds have a low priority. */
const timeout = 30 * 60_000;

test('the book builds with every directive filled in, and says where to clone it from', {
  timeout,
}, async () => {
  const { exitCode, stderr } = await build();
  expect(stderr).not.toMatch(/ERROR|WARN|✖/);
  expect(exitCode).toBe(0);
  const wholeBook = await readFile(join(checkout, 'dist/book/print.html'), 'utf8');
  expect(wholeBook.includes('cluster-still'), 'clusters have their pictures').toBe(true);
  expect(wholeBook.match(/\{\{#\w+/g)).toBeNull();
  const landingPage = await readFile(join(checkout, 'dist/book/index.html'), 'utf8');
  expect(landingPage).toContain('git clone https://github.com/someone/dsc dsc');
});

test('before npm ci, mdBook still calls the preprocessor, which says to run that', async () => {
  const bare = await copyCheckout();
  onTestFinished(() => rm(bare, { recursive: true }));
  await rm(join(bare, 'node_modules'), { recursive: true });
  const input = JSON.stringify([{ root: join(bare, 'book'), config: {}, renderer: 'html' }, { items: [] }]);
  const preprocess = (...words: string[]) =>
    execa(process.execPath, [join(bare, 'bin/dsc.js'), 'preprocess', ...words], { input, reject: false });
  expect((await preprocess('supports', 'html')).exitCode).toBe(0);
  expect(await preprocess()).toMatchObject({ exitCode: 3, stderr: expect.stringContaining('npm ci') });
});

const CHAPTER = 'book/src/fundamentals/02-message-passing.md';
const DATA = 'lessons/session-01/chapters/02-message-passing.yaml';

describe('the build fails and names the file and line for', () => {
  beforeAll(async () => {
    await shortenBook(checkout);
    expect((await build()).exitCode).toBe(0);
  });

  test.each<[string, string, string | RegExp, string, RegExp]>([
    [
      'a region that does not exist',
      CHAPTER,
      '{{#code',
      '{{#code\nno-such-region',
      /02-message-passing\.md:\d+: no solution has a region "ANCHOR: no-such-region"/,
    ],
    [
      'a region without its Python twin',
      'python/solutions/messaging/retry.py',
      /# ANCHOR(_END)?: backoff/g,
      '#',
      /02-message-passing\.md:\d+: the region "backoff" exists in TypeScript only/,
    ],
    [
      'an empty region',
      'solutions/messaging/retry.ts',
      /(\/\/ ANCHOR: backoff\n)[\s\S]*?(\/\/ ANCHOR_END: backoff)/,
      '$1$2',
      /02-message-passing\.md:\d+: the region "backoff" is empty in TypeScript/,
    ],
    [
      'an unclosed region',
      'solutions/messaging/retry.ts',
      '// ANCHOR_END: backoff',
      '//',
      /solutions\/messaging\/retry\.ts:\d+: ANCHOR: backoff is never closed/,
    ],
    [
      'a region that two files have',
      'solutions/messaging/inbox.ts',
      /^/,
      '// ANCHOR: backoff\n// ANCHOR_END: backoff\n',
      /solutions\/messaging\/\w+\.ts:\d+: another file also has an ANCHOR: backoff/,
    ],
    [
      'a second block of code',
      CHAPTER,
      '{{#compose 00-messages}}',
      '{{#code\nbackoff\n}}\n\n{{#compose 00-messages}}',
      /02-message-passing\.md:\d+: a page can have only one \{\{#code\}\}/,
    ],
    [
      'an unknown Compose file',
      CHAPTER,
      '{{#compose 00-messages}}',
      '{{#compose 99}}',
      /02-message-passing\.md:\d+: there is no compose\/99/,
    ],
    [
      'an unknown transcript',
      CHAPTER,
      /\{\{#transcript [\w-]+\}\}/,
      '{{#transcript nothing}}',
      /02-message-passing\.md:\d+: there is no book\/transcripts\/nothing\.console/,
    ],
    [
      "mdBook's own include",
      CHAPTER,
      '{{#quiz}}',
      '{{#include nothing.md}}',
      /02-message-passing\.md:\d+: there is no directive \{\{#include\}\}/,
    ],
    [
      'a link to nowhere',
      CHAPTER,
      '](01-what-is-ds.md#silence)',
      '](01-what-is-ds.md#noise)',
      /02-message-passing\.md:\d+: 01-what-is-ds\.md#noise: .* no heading/,
    ],
    [
      'a link to a page that does not exist',
      CHAPTER,
      '](03-queue-system.md)',
      '](30-queue-system.md)',
      /02-message-passing\.md:\d+: 30-queue-system\.md: there is no page/,
    ],
    [
      'a diagram that cannot be read',
      CHAPTER,
      '    participant A as node1',
      '    participant A as node1\n    A->>>B hello',
      /02-message-passing\.md:\d+: Parse error/,
    ],
    [
      'a diagram without a description',
      CHAPTER,
      /accDescr: .*/,
      '',
      /02-message-passing\.md:\d+: a diagram needs/,
    ],
    [
      'a colored diagram',
      CHAPTER,
      '    participant A as node1',
      '    participant A as node1\n    rect rgb(255, 0, 0)\n    end',
      /02-message-passing\.md:\d+: a diagram can.t set colors/,
    ],
    [
      'a question without a reason',
      DATA,
      /\n {8}why: .*/,
      '',
      /chapters\/02-message-passing\.yaml:\d+: "why" is missing/,
    ],
    [
      'an objective without a question',
      DATA,
      'objectives:\n',
      'objectives:\n  new: do more\n',
      /chapters\/02-message-passing\.yaml:\d+: no question tests the objective "new"/,
    ],
    [
      'a prediction that its transcript does not prove',
      DATA,
      /shows: .*/,
      'shows: "something else"',
      /chapters\/02-message-passing\.yaml:\d+: no output in .* shows something else/,
    ],
    [
      'an annotated line that has changed',
      DATA,
      /typescript: .*/,
      'typescript: "no such line"',
      /chapters\/02-message-passing\.yaml:\d+: "no such line" must be on exactly one line/,
    ],
    [
      'output that nobody checks',
      CHAPTER,
      '$ npx dsc hint',
      '$ npx dsc hint\nThink!',
      /02-message-passing\.md:\d+: output that nobody checks/,
    ],
  ])('%s', async (_, file, from, to, message) => {
    const undo = await replaceIn(join(checkout, file), from, to);
    try {
      const { exitCode, stderr } = await build();
      expect(stderr).toMatch(message);
      expect(exitCode).toBe(1);
    } finally {
      await undo();
    }
  });
});
