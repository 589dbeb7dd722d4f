import { mkdir, readdir, readFile, rm, symlink, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { packagePath } from '../../../src/machine/package-root.ts';
import { copyCheckout, replaceIn, shortenBook, WHOLE_PAGES } from '../../support/checkout.ts';

let checkout = '';
let cache = '';

/** The cache is in node_modules, so the checkout gets its own, with links to the installed packages. */
beforeAll(async () => {
  checkout = await copyCheckout();
  await shortenBook(checkout);
  const modules = join(checkout, 'node_modules');
  cache = join(modules, '.cache/dsc/book');
  await rm(modules);
  await mkdir(modules);
  const names = (await readdir(packagePath('node_modules'))).filter((name) => !name.startsWith('.'));
  await Promise.all(names.map((name) => symlink(packagePath('node_modules', name), join(modules, name))));
});

afterAll(() => rm(checkout, { recursive: true }));

const clearCache = () => rm(cache, { recursive: true, force: true });

/** Runs the preprocessor as mdBook does. @returns its output for the book's current state */
async function build(env?: { LOADED_PACKAGES: string }): Promise<string> {
  const root = join(checkout, 'book');
  const summary = await readFile(join(root, 'src/SUMMARY.md'), 'utf8');
  const paths = [...summary.matchAll(/\]\(([^)]+\.md)\)/g)].map((match) => match[1]!);
  const items = await Promise.all(
    paths.map(async (path) => {
      const content = await readFile(join(root, 'src', path), 'utf8');
      return { Chapter: { name: path, path, content, sub_items: [] } };
    }),
  );
  const input = JSON.stringify([{ root, config: {}, renderer: 'html', mdbook_version: '0.5.4' }, { items }]);
  const observer = env ? ['--import', packagePath('test/support/loaded-packages.mjs')] : [];
  const words = [...observer, join(checkout, 'bin/dsc.js'), 'preprocess'];
  const { stdout } = await execa(process.execPath, words, { input, ...(env && { env }) });
  return stdout;
}

test('the cache is not used after a change to anything that a page depends on', async () => {
  const changes: [file: string, from: string | RegExp, to: string][] = [
    ['book/src/introduction.md', /\n$/, '\nOne more line.\n'],
    ['book/src/fundamentals/02-message-passing.md', '{{#compose 00-messages}}', '{{#compose 01-queue}}'],
    ['solutions/messaging/retry.ts', '// ANCHOR: backoff', '// ANCHOR: backoff\n// Changed.'],
    ['python/solutions/messaging/retry.py', '# ANCHOR: backoff', '# ANCHOR: backoff\n# Changed.'],
    ['lessons/session-01/chapters/02-message-passing.yaml', /why: .*/, 'why: "It was changed."'],
    ['book/transcripts/one-send.console', /\n$/, '\nIt was changed.\n'],
    ['compose/01-queue/docker-compose.yml', /\n$/, '\n# It was changed.\n'],
    ['lessons/session-01/lesson.ts', "title: '", "title: 'It was changed: "],
    ['src/book/directives/quiz.ts', 'is the right answer.', 'is correct.'],
  ];
  let before = await build();
  for (const [file, from, to] of changes) {
    await replaceIn(join(checkout, file), from, to);
    const after = await build();
    expect(after, file).not.toBe(before);
    before = after;
  }
  await clearCache();
  expect(await build()).toBe(before);
});

describe('a build is correct despite', () => {
  let right = '';

  beforeAll(async () => {
    right = await build();
  });

  beforeEach(async () => {
    expect(await build()).toBe(right);
    expect((await readdir(cache)).length).toBeGreaterThan(WHOLE_PAGES.length);
  });

  test('cached files that are truncated, empty, foreign, or wrong by a single bit', async () => {
    const spoils: ((file: string) => Promise<void>)[] = [
      (file) => truncate(file, 40),
      (file) => truncate(file, 0),
      (file) => writeFile(file, 'x'.repeat(10_000)),
      async (file) => {
        const bytes = await readFile(file);
        bytes[bytes.length - 3]! ^= 1;
        await writeFile(file, bytes);
      },
    ];
    const files = await readdir(cache);
    for (const [index, name] of files.entries()) await spoils[index % spoils.length]!(join(cache, name));
    expect(await build()).toBe(right);
  });

  test("one page's file under another's name", async () => {
    const [one, other] = (await readdir(cache)).filter((name) => name.startsWith('page'));
    await writeFile(join(cache, one!), await readFile(join(cache, other!)));
    expect(await build()).toBe(right);
  });

  test("a cache folder that can't be written", async () => {
    await clearCache();
    await writeFile(cache, 'a file');
    expect(await build()).toBe(right);
    await clearCache();
  });

  test('another build at the same time', async () => {
    await clearCache();
    expect(await Promise.all([build(), build()])).toEqual([right, right]);
    expect(await build()).toBe(right);
  });
});

test('the cache is used: when one page is edited, no packages are loaded for the others', async () => {
  const file = join(checkout, 'loaded.json');
  const loaded = async () => {
    await build({ LOADED_PACKAGES: file });
    return JSON.parse(await readFile(file, 'utf8')) as string[];
  };
  await clearCache();
  expect(await loaded()).toEqual(expect.arrayContaining(['yaml', 'marked', 'jsdom']));
  const undo = await replaceIn(
    join(checkout, 'book/src/reference/troubleshooting.md'),
    /\n$/,
    '\nOne more line.\n',
  );
  const afterEdit = await loaded();
  expect(afterEdit).toContain('marked');
  expect(afterEdit.filter((name) => ['yaml', 'jsdom', 'esbuild'].includes(name))).toEqual([]);
  await undo();
});
