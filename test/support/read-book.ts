import type { Page } from 'playwright-core';
import { BOOK_URL, type RenderedBook, serveOffline } from './rendered-book.ts';

export const WIDE = { width: 1280, height: 900 };
export const PHONE = { width: 360, height: 740 };

export interface Reading {
  page: Page;
  /** Everything that the browser complains about. */
  complaints: string[];
}

/** Opens a page in a new browser context, offline and with nothing stored. */
export async function read(
  book: RenderedBook,
  path: string,
  options: { theme?: string; viewport?: { width: number; height: number }; javaScriptEnabled?: boolean } = {},
): Promise<Reading> {
  const { theme, viewport = WIDE, javaScriptEnabled = true } = options;
  const context = await book.browser.newContext({ viewport, javaScriptEnabled });
  // The page for printing has all diagrams of the book. On a busy machine, that takes a while.
  context.setDefaultTimeout(60_000);
  const complaints: string[] = [];
  await serveOffline(context, book.folder, (text) => complaints.push(text));
  const page = await context.newPage();
  page.on('console', (message) => {
    if (['error', 'warning'].includes(message.type())) complaints.push(message.text());
  });
  page.on('pageerror', (error) => complaints.push(error.message));
  if (theme) await page.addInitScript((name) => localStorage.setItem('mdbook-theme', name), theme);
  await page.goto(`${BOOK_URL}/${path}`);
  return { page, complaints };
}

/** Has a page draw all its diagrams, as it does for printing. */
export async function drawn(page: Page): Promise<void> {
  await page.evaluate(() => window.dispatchEvent(new Event('beforeprint')));
  await page.waitForFunction(
    () => !document.querySelector('figure.diagram') || document.documentElement.dataset.diagrams === 'drawn',
  );
}

/** Opens all of a page's optional sections. */
export function unfold(page: Page): Promise<void> {
  return page.locator('.optional > details').evaluateAll((sections) => {
    for (const section of sections) section.setAttribute('open', '');
  });
}
