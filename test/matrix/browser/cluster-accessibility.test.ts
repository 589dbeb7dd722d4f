import { join } from 'node:path';
import type { BrowserContextOptions } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { seriousViolations } from '../../support/accessibility.ts';
import { CHAT, figure, OLD_LEADER, openCluster, press, seconds } from '../../support/cluster-page.ts';
import { unfold } from '../../support/read-book.ts';
import { type RenderedBook, renderBook } from '../../support/rendered-book.ts';

let book: RenderedBook;

beforeAll(async () => {
  book = await renderBook();
});

afterAll(() => book?.close());

const open = (path: string, options?: BrowserContextOptions) => openCluster(book, path, options);

test("can be used with only the keyboard, and its keys don't turn pages", async () => {
  const page = await open(OLD_LEADER);
  await figure(page).getByRole('button', { name: 'Run', exact: true }).focus();
  const reached: string[] = [];
  while (reached.length < 40) {
    await page.keyboard.press('Tab');
    const name = () =>
      document.activeElement?.getAttribute('aria-label') ?? document.activeElement?.textContent ?? '';
    reached.push(await page.evaluate(name));
    if (reached.at(-1) === 'Time') await page.keyboard.press('End');
  }
  for (const name of [
    'Back',
    'Step',
    'Time',
    'Write',
    'Kill node1',
    'Isolate node3',
    'Kill the leader',
    'Heal',
  ])
    expect(reached).toContain(name);
  await expect.poll(() => seconds(page)).toBe(3.5);
  await figure(page).getByRole('button', { name: 'Write' }).press('Enter');
  await figure(page).locator('.cluster-calls li').first().waitFor();
  expect(page.url()).toContain(OLD_LEADER);
  await page.context().close();
});

test("the focus stays with a node when a fault hides the node's button", async () => {
  const page = await open(OLD_LEADER);
  const focused = () => page.evaluate(() => document.activeElement?.getAttribute('aria-label'));
  for (const [pressed, next] of [
    ['Isolate node3', 'node3'],
    ['Kill node3', 'Restart node3'],
  ] as const) {
    await figure(page).getByRole('button', { name: pressed }).press('Enter');
    await expect.poll(focused).toBe(next);
  }
  await page.context().close();
});

test('tells screen readers what the cluster looks like, and what happens', async () => {
  const page = await open(OLD_LEADER);
  const status = figure(page).getByRole('status');
  await expect
    .poll(() => status.textContent())
    .toContain('At 1.45 seconds: node1 leader term 1, node2 follower');
  await press(page, 'Isolate node1');
  await expect.poll(() => status.textContent()).toContain('node1 isolated.');
  await page.context().close();
});

test.each([
  ['damaged', '#cluster-old-leader&seed=52&at=24%2'],
  ['older than the nodes', '#cluster-old-leader&seed=52&at=2400&after=9-2390.11'],
  ['about a node that is gone', '#cluster-old-leader&seed=52&at=2400&do=2000+restart+node9&after=9-2390.11'],
  ['about a cluster that is gone', '#cluster-young-leader&seed=52&at=2400&after=9-2390.11'],
])('a link to a moment that is %s shows the page as usual, and says so', async (_, fragment) => {
  const page = await book.browser.newPage();
  const complaints: string[] = [];
  page.on('pageerror', ({ message }) => complaints.push(message));
  await page.goto(`file://${join(book.folder, OLD_LEADER)}${fragment}`);
  await page.getByText('That moment is gone').waitFor();
  await figure(page).scrollIntoViewIfNeeded();
  await figure(page).locator('.cluster-live:not([inert])').waitFor();
  expect(await seconds(page)).toBe(1.45);
  expect(complaints).toEqual([]);
  await page.close();
});

test('without JavaScript and on paper, there is a picture with its events in words', async () => {
  for (const javaScriptEnabled of [false, true]) {
    const context = await book.browser.newContext({ javaScriptEnabled });
    const page = await context.newPage();
    await page.goto(`file://${join(book.folder, OLD_LEADER)}`);
    if (javaScriptEnabled) {
      await figure(page).scrollIntoViewIfNeeded();
      await figure(page).locator('.ui-node').first().waitFor();
      expect(await figure(page).locator('.cluster-still').isVisible()).toBe(false);
      await page.emulateMedia({ media: 'print' });
    }
    expect(await figure(page).locator('.cluster-still svg').isVisible()).toBe(true);
    expect(await figure(page).getByText('The terms show that the logs match').isVisible()).toBe(true);
    expect(await figure(page).locator('.cluster-live').isVisible()).toBe(false);
    await context.close();
  }
});

test.each([OLD_LEADER, CHAT])(
  'the clusters of %s are readable in every theme, and fit on a phone',
  async (path) => {
    const page = await open(path);
    await figure(page)
      .getByRole('button', { name: /^Isolate/ })
      .last()
      .click();
    for (const theme of ['light', 'navy']) {
      await page.evaluate(
        (name) => document.querySelector<HTMLElement>(`#mdbook-theme-${name}`)!.click(),
        theme,
      );
      const found = await seriousViolations(page, 'figure.cluster');
      expect({ theme, found }).toEqual({ theme, found: [] });
    }
    await page.setViewportSize({ width: 390, height: 844 });
    const overflow = await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
    expect(overflow).toBeLessThanOrEqual(0);
    await page.context().close();
  },
);

test('no cluster is wider than a phone', async () => {
  const context = await book.browser.newContext({ viewport: { width: 390, height: 844 } });
  const page = await context.newPage();
  let clusters = 0;
  for (const path of book.pages) {
    await page.goto(`file://${join(book.folder, path)}`);
    await unfold(page);
    for (const each of await page.locator('figure.cluster').all()) {
      await each.scrollIntoViewIfNeeded();
      await each.locator('.cluster-live:not([inert])').waitFor();
      const overflow = await each
        .locator('.cluster-scene')
        .evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth);
      expect({ path, overflow }).toEqual({ path, overflow: 0 });
      clusters += 1;
    }
  }
  expect(clusters).toBeGreaterThan(15);
  await page.goto(`file://${join(book.folder, 'data-store/07-consistency.html')}`);
  await figure(page).scrollIntoViewIfNeeded();
  await figure(page).locator('.cluster-live:not([inert])').waitFor();
  // It has the widest table, which scrolls.
  expect(await seriousViolations(page, 'figure.cluster')).toEqual([]);
  await context.close();
});

test.each([
  ['fundamentals/01-what-is-ds.html', 'Add 1', 'add 1 to node2 at node1: 200 · counter 1'],
  ['fundamentals/03-queue-system.html', 'Send a task', 'task dish1 at broker: 201'],
  ['data-store/04-data-partitioning.html', 'Without node2', 'ring node1 node3 at node1: 200 · 3 moved'],
])(
  'the cluster of %s is readable before anything happens, and does what readers want',
  async (path, button, result) => {
    const page = await open(path);
    expect(await seriousViolations(page, 'figure.cluster')).toEqual([]);
    await press(page, button);
    const calls = () => figure(page).locator('.cluster-calls li').allTextContents();
    await expect.poll(calls).toContain(result);
    await page.context().close();
  },
);
