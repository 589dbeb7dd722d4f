import type { Browser, Page } from 'playwright-core';

/** The panel's elements, as a CSS selector. */
export const PANEL_PARTS = '#live-panel, #ui-toggle';

export interface Visit {
  page: Page;
  /** Errors and warnings in the browser's console. */
  complaints: string[];
}

/**
 * Opens a page from the book's server.
 * Only events go directly from the server to the browser. Chromium aborts requests whenever a network interface appears or
 * disappears, such as those of containers, and only events are requested again automatically.
 */
export async function visit(
  browser: Browser,
  url: string,
  options: { theme?: string; viewport?: { width: number; height: number } } = {},
): Promise<Visit> {
  const { theme, viewport = { width: 1600, height: 1000 } } = options;
  const context = await browser.newContext({ viewport });
  context.setDefaultTimeout(60_000);
  const page = await context.newPage();
  const complaints: string[] = [];
  page.on('console', (message) => {
    const text = message.text();
    if (['error', 'warning'].includes(message.type()) && !text.includes('ERR_NETWORK_CHANGED'))
      complaints.push(text);
  });
  page.on('pageerror', (error) => complaints.push(error.message));
  await page.route('**', async (route) => {
    if (route.request().url().includes('/panel/events')) return route.continue();
    // A server closes connections that were idle for five seconds, perhaps just as one is used again. Browsers try again, too.
    return route.fulfill({ response: await route.fetch({ maxRetries: 3 }) });
  });
  if (theme) await page.addInitScript((name) => localStorage.setItem('mdbook-theme', name), theme);
  await page.goto(url);
  return { page, complaints };
}
