/** The chapters on a laptop's screen, as `dsc start` serves them: with the panel open. */
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { type BookServer, serveBook } from '../../../src/book/server/serve.ts';
import { loadChapters } from '../../../src/course/lessons/read-chapters.ts';
import { figure } from '../../support/cluster-page.ts';
import { visit } from '../../support/live-page.ts';
import { MadeUpCluster } from '../../support/made-up-cluster.ts';
import { madeUpEvents } from '../../support/made-up-events.ts';
import { drawn } from '../../support/read-book.ts';
import { type RenderedBook, renderBook } from '../../support/rendered-book.ts';

const LAPTOP = { width: 1366, height: 768 };
/** The narrowest window in which the panel is beside the text. */
const SMALL_LAPTOP = { width: 1280, height: 720 };
const CHAPTERS = (await loadChapters()).map(({ page }) => page.replace(/md$/, 'html'));

let book: RenderedBook;
let server: BookServer;

beforeAll(async () => {
  book = await renderBook();
  const cluster = new MadeUpCluster();
  cluster.begin(madeUpEvents('raft', Date.now()));
  server = await serveBook(book.folder, 0, cluster);
});

afterAll(async () => {
  await server?.close();
  await book?.close();
});

async function read(path: string, viewport: typeof LAPTOP): Promise<Page> {
  const { page } = await visit(book.browser, `${server.url}/${path}`, { viewport });
  onTestFinished(async () => {
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    await page.context().close();
  });
  await page.getByRole('heading', { name: 'Your nodes, live' }).waitFor();
  return page;
}

async function bottomOf(part: Locator): Promise<number> {
  const { y, height } = (await part.boundingBox())!;
  return y + height;
}

test.each(CHAPTERS)(
  '%s begins to teach on the first screen, and no diagram scrolls sideways',
  async (path) => {
    const page = await read(path, SMALL_LAPTOP);
    expect(await bottomOf(page.locator('.opening + p'))).toBeLessThan(SMALL_LAPTOP.height / 2);
    await drawn(page);
    const hidden = await page
      .locator('figure.diagram .drawing')
      .evaluateAll((drawings) => drawings.map(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth));
    expect(Math.max(...hidden)).toBe(0);
  },
);

test.for([
  { what: 'the lost reply', path: 'fundamentals/02-message-passing.html', part: 'canvas' },
  { what: 'the ring', path: 'data-store/04-data-partitioning.html', part: '.cluster-nodes svg' },
  { what: 'the responses', path: 'data-store/07-consistency.html', part: '.cluster-calls' },
  { what: 'what people see', path: 'real-time/09-pub-sub.html#preview', part: '.cluster-people' },
  { what: 'the logs', path: 'consensus/14-log-replication.html', part: '.cluster-scene' },
])('one screen shows Run together with $what', async ({ path, part }) => {
  const page = await read(path, LAPTOP);
  await figure(page).scrollIntoViewIfNeeded();
  const run = (await figure(page).getByRole('button', { name: 'Run', exact: true }).boundingBox())!;
  const menu = (await page.locator('#mdbook-menu-bar').boundingBox())!;
  expect((await bottomOf(figure(page).locator(part))) - run.y).toBeLessThan(LAPTOP.height - menu.height);
});

test('the table of contents gives way to the panel, and comes back when the panel closes', async () => {
  const page = await read(CHAPTERS[0]!, SMALL_LAPTOP);
  const widthOfText = async () => (await page.locator('.opening + p').boundingBox())!.width;
  const hasContents = () =>
    page.evaluate(() => document.documentElement.classList.contains('sidebar-visible'));
  expect(await hasContents()).toBe(false);
  const besidePanel = await widthOfText();
  await page.getByRole('button', { name: 'Live cluster', exact: true }).click();
  expect(await hasContents()).toBe(true);
  await page.setViewportSize({ width: 1920, height: 1080 });
  await expect.poll(widthOfText).toBe(besidePanel);
});

test('if a reader opens the table of contents beside the panel, it stays open on the next page', async () => {
  const page = await read(CHAPTERS[0]!, SMALL_LAPTOP);
  await page.locator('#mdbook-sidebar-toggle').click();
  await page.locator('.onward a').click();
  await page.locator('html.ui-open').waitFor();
  expect(await page.locator('html').getAttribute('class')).toContain('sidebar-visible');
});
