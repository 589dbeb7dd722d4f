/**
 * Takes the pictures for the README and the book, with clusters that are really running:
 *   npm run pictures [-- panel|readme]
 * `panel` takes the screenshots of the live panel, and needs Chromium and mdBook. `readme` records the README's
 * terminal and updates its report, and needs tmux and termtosvg (`pip install -e 'python[pictures]'`).
 * Run it when the panel or dsc's output has changed, and look at the result.
 */
import { mkdir, mkdtemp, readFile, realpath, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import type { Browser, Page } from 'playwright-core';
import { writeSolution } from '../src/course/derive/write-solution.ts';
import { packagePath } from '../src/machine/package-root.ts';
import { launchChromium } from '../test/support/chromium.ts';
import { addBug, readFailure, SESSION } from './readme/failure.ts';
import { recordReadme } from './readme/record.ts';

const THEMES = { dark: 'navy', light: 'light' };
/** How much of the panel the pictures show, px. */
const HEIGHT = 860;
const DSC = packagePath('bin', 'dsc.js');
const IN_BOOK = packagePath('book', 'src', 'pictures');

const [only] = process.argv.slice(2);
if (only && only !== 'panel' && only !== 'readme') throw new Error(`"${only}" must be panel or readme`);

const home = await realpath(await mkdtemp(join(tmpdir(), 'dsc-pictures-')));
const workspace = join(home, 'dsc-course');
const ports = Object.fromEntries(['NODE1', 'NODE2', 'NODE3'].map((node) => [`${node}_PORT`, '0']));
const START_OPTIONS = ['--lang', 'ts', '--runtime', 'process', '--yes', '--dir', workspace];
let browser: Browser | undefined;
try {
  if (only !== 'panel') await readme();
  if (only !== 'readme') {
    // Until the book is built, its server shows plain pages, which lack the book's fonts and themes.
    await execa(process.execPath, [DSC, 'book', '--build']);
    browser = await launchChromium();
    await mkdir(IN_BOOK, { recursive: true });
    await timelines(await startSession(1));
    await panels(await startSession(10));
  }
} finally {
  await browser?.close();
  await dsc('stop');
  await rm(home, { recursive: true, force: true });
}

/** Takes screenshots of a failed check: a node handled every copy of a message. */
async function timelines(book: string): Promise<void> {
  const inbox = join(workspace, 'typescript', 'messaging', 'inbox.ts');
  const code = await readFile(inbox, 'utf8');
  await writeFile(inbox, code.replace('if (known !== undefined) return known;', ''));
  await dsc('verify', 'paused-peer');
  const { run } = JSON.parse(await dsc('replay', '--json')) as { run: string };
  for (const [name, theme] of Object.entries(THEMES)) {
    const page = await open(`${book}/?run=${run}&check=paused-peer`, theme);
    await page.setViewportSize({ width: 1100, height: 640 });
    // Go back to node2's late response, and wait for its animation.
    const back = page.getByRole('button', { name: 'Back' });
    for (let steps = 0; steps < 3; steps++) await back.click();
    await page.waitForTimeout(1_500);
    await page.screenshot({ path: join(IN_BOOK, `timeline-${name}.png`) });
  }
}

/** Takes screenshots of a cluster two seconds after it got a new leader. */
async function panels(book: string): Promise<void> {
  for (const [name, theme] of Object.entries(THEMES)) {
    const page = await open(`${book}/consensus/13-raft-leader-election.html#an-election`, theme);
    // The page's live figure has nodes and buttons, too.
    const panel = page.locator('#live-panel');
    await panel.getByRole('button', { name: 'Kill the leader' }).click();
    await panel.locator('.ui-node', { hasText: 'dead' }).waitFor();
    await panel.locator('.ui-node', { has: page.locator('.leader') }).waitFor();
    await page.waitForTimeout(2_000);
    await screenshot(page, `panel-${name}`);
    if (name === 'light') await page.screenshot({ path: packagePath('docs', 'live-cluster.png') });
    await panel.getByRole('button', { name: 'Restart' }).click();
    await panel.locator('.ui-node', { hasText: 'dead' }).waitFor({ state: 'detached' });
  }
}

/** Records a cluster whose nodes have the README's bug. */
async function readme(): Promise<void> {
  const failure = await readFailure();
  const start = ['start', `session-${SESSION}`, ...START_OPTIONS, '--no-book'];
  await dsc(...start);
  await writeSolution(workspace, SESSION);
  await addBug(workspace, failure);
  await dsc(...start, '--wipe');
  await recordReadme(failure, workspace, home);
  await dsc('stop');
  await rm(workspace, { recursive: true });
}

/** Saves a screenshot of the upper part of the panel. */
async function screenshot(page: Page, name: string): Promise<void> {
  const { x, width } = (await page.locator('#live-panel').boundingBox())!;
  await page.screenshot({ path: join(IN_BOOK, `${name}.png`), clip: { x, y: 0, width, height: HEIGHT } });
}

/** @returns the address of the book */
async function startSession(number: number): Promise<string> {
  const start = ['start', `session-${number}`, ...START_OPTIONS];
  await dsc(...start, '--no-book');
  await writeSolution(workspace, number);
  const said = await dsc(...start, '--wipe');
  return /Read: +(http:\/\/[^/]+\/[^/]+)/.exec(said)![1]!;
}

async function open(url: string, theme: string): Promise<Page> {
  const page = await browser!.newPage({ viewport: { width: 1400, height: HEIGHT } });
  await page.addInitScript((name) => localStorage.setItem('mdbook-theme', name), theme);
  await page.goto(url);
  await page.locator('#live-panel, .ui-replay').waitFor();
  return page;
}

async function dsc(...words: string[]): Promise<string> {
  const cwd = words[0] === 'start' ? home : workspace;
  const env = { ...ports, NO_COLOR: '1' };
  const options = { cwd, env, reject: false } as const;
  const { stdout } = await execa(process.execPath, [DSC, ...words], options);
  return stdout;
}
