import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { copyCheckout, shortenBook } from '../../support/checkout.ts';
import { dsc, dscIn, json } from '../../support/dsc.ts';
import { sendWithNewIds } from '../../support/new-ids.ts';
import type { ReplayOutput, StartOutput } from '../../support/outputs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** A fresh clone, where the book hasn't been built yet. */
let clone = '';

beforeAll(async () => {
  clone = await copyCheckout();
  await shortenBook(clone);
});
afterAll(() => rm(clone, { recursive: true, force: true }));

const text = async (url: string) => (await fetch(url)).text();

/** The processes of dsc and mdBook that run in the clone. */
const processes = async () => (await execa('pgrep', ['-af', clone], { reject: false })).stdout;

test('dsc start serves the book until dsc stop, even right after a fresh clone', async () => {
  const workspace = join(await temporaryFolder(), 'course');
  const words = ['start', 'session-1', '--runtime', 'process', '--yes', '--dir', workspace, '--json'];
  const start = async (env = {}) => json<StartOutput>(await dscIn(clone, words, '/tmp', env)).book as string;
  const endless = await temporaryFolder();
  const script = '#!/bin/sh\n[ "$1" = --version ] && echo mdbook v0.5.2 || while :; do sleep 1; done';
  await writeFile(join(endless, 'mdbook'), script, { mode: 0o755 });
  try {
    const first = await start({ PATH: `${endless}${delimiter}${process.env.PATH}` });
    await expect.poll(processes).toContain('mdbook build');
    expect(await text(first)).toContain('The full book is being built.');
    expect((await dscIn(clone, ['stop'], workspace)).exitCode).toBe(0);
    await expect.poll(processes).toBe('');
    expect(existsSync(join(clone, 'dist', 'book'))).toBe(false);

    const book = await start();
    expect(book).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/[\w-]{16}\/fundamentals\/01-what-is-ds\.html$/);
    expect(book).toBe(first);
    const root = book.slice(0, book.indexOf('/fundamentals'));
    await expect.poll(() => text(book), { timeout: 90_000, interval: 500 }).toContain('id="mdbook-sidebar"');

    // Later commands find the same server.
    expect(await start()).toBe(book);
    const opened = await dsc(['book', 'chapter-2', '--no-open'], workspace);
    expect(opened).toMatchObject({
      exitCode: 0,
      stdout: `The book: ${root}/fundamentals/02-message-passing.html`,
    });

    await writeSolution(workspace, 1);
    await sendWithNewIds(workspace);
    const failed = await dsc(['verify'], workspace);
    expect(failed.exitCode).toBe(1);
    const address = new URL(/http:\S+/.exec(failed.stdout)![0]);
    expect(`${address.origin}${address.pathname}`).toMatch(`${root}/fundamentals/`);
    const [run, check] = ['run', 'check'].map((name) => address.searchParams.get(name));
    const recorded = JSON.parse(await text(`${root}/panel/runs/${run}?check=${check}`));
    expect(recorded.check.outcome.timeline.rows.length).toBeGreaterThan(2);
    const replay = json<ReplayOutput>(await dsc(['replay', '--json'], workspace));
    // In the browser, paths begin in the course folder.
    expect(recorded.check).toEqual(JSON.parse(JSON.stringify(replay.check).replaceAll(`${workspace}/`, '')));
  } finally {
    expect((await dsc(['stop'], workspace)).exitCode).toBe(0);
  }
  await expect.poll(processes).toBe('');
});

test("if mdBook can't be installed, the pages stay plain and say why", async () => {
  await rm(join(clone, 'dist'), { recursive: true, force: true });
  const cwd = await temporaryFolder();
  const env = { PATH: '/nowhere', DSC_PYTHON: '/nowhere/python3', XDG_CACHE_HOME: cwd };
  const reader = execa(process.execPath, [join(clone, 'bin', 'dsc.js'), 'book', 'chapter-2', '--no-open'], {
    cwd,
    env,
  });
  try {
    const [line = ''] = (await once(reader.stdout, 'data')).toString().split('\n');
    const page = () => text(line.replace('The book: ', ''));
    expect(await page()).toContain('Two pizzas');
    await expect
      .poll(page)
      .toMatch(/These pages are plain\. mdBook .* couldn't be installed\. For the full book/);
  } finally {
    reader.kill('SIGINT');
  }
  expect((await reader).exitCode).toBe(0);
});

test("with --no-book, dsc start doesn't serve the book", async () => {
  const workspace = join(await temporaryFolder(), 'course');
  const words = ['start', 'session-1', '--runtime', 'process', '--yes', '--no-book', '--dir', workspace];
  expect((await dscIn(clone, words, '/tmp')).stdout).toContain('Read:  npx dsc book chapter-1');
  expect(existsSync(join(workspace, '.dsc', 'book.json'))).toBe(false);
  await dsc(['stop'], workspace);
});
