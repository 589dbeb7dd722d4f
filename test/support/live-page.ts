import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import type { Browser, Page } from 'playwright-core';

const require = createRequire(import.meta.url);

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

/**
 * Serious accessibility problems, one line each.
 * @param where a CSS selector; by default, the panel
 */
export async function seriousViolations(
  page: Page,
  onlyColors = false,
  where = '#live-panel, #ui-toggle',
): Promise<string[]> {
  await page.evaluate(await readFile(require.resolve('axe-core/axe.min.js'), 'utf8'));
  return page.evaluate(
    async ({ where, rules }) => {
      const { violations } = await (window as any).axe.run(where, {
        resultTypes: ['violations'],
        ...rules,
      });
      return violations
        .filter(({ impact }: any) => impact === 'serious' || impact === 'critical')
        .map(({ id, nodes }: any) => `${id}: ${nodes[0].html.slice(0, 200)} ${nodes[0].failureSummary}`);
    },
    { where, rules: onlyColors ? { runOnly: ['color-contrast'] } : {} },
  );
}
