import { join } from 'node:path';
import type { BrowserContextOptions, Page } from 'playwright-core';
import type { RenderedBook } from './rendered-book.ts';

/** Chapters with a cluster. */
export const ELECTION = 'consensus/12-raft-algorithm.html';
export const OLD_LEADER = 'consensus/14-log-replication.html';
export const CHAT = 'real-time/10-chat-system.html';

/** Opens a page from the disk, where nothing can be fetched, waits for its cluster, and unfolds its controls. */
export async function openCluster(
  book: RenderedBook,
  path: string,
  options: BrowserContextOptions = {},
): Promise<Page> {
  const size = { width: 1400, height: 1000 };
  const context = await book.browser.newContext({
    viewport: size,
    permissions: ['clipboard-write'],
    ...options,
  });
  const page = await context.newPage();
  await page.goto(`file://${join(book.folder, path)}`);
  await figure(page).scrollIntoViewIfNeeded();
  await press(page, 'More controls');
  return page;
}

export const figure = (page: Page) => page.locator('figure.cluster').first();
export const press = (page: Page, name: string, options: { force?: boolean } = {}) =>
  figure(page).getByRole('button', { name, exact: true }).click(options);
/** Stops the run, which takes until the end of the current frame. */
export async function pause(page: Page): Promise<void> {
  await press(page, 'Pause');
  await figure(page).getByRole('button', { name: 'Run', exact: true }).waitFor();
}
/** What the nodes are, in order. */
export const states = (page: Page) => figure(page).locator('.ui-details').allTextContents();
export const seconds = async (page: Page) =>
  Number.parseFloat((await figure(page).locator('.cluster-clock').textContent())!);
