import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { seriousViolations } from '../../support/accessibility.ts';
import { launchChromium } from '../../support/chromium.ts';
import { states } from '../../support/cluster-page.ts';
import { serveSite } from '../../support/site.ts';

let browser: Browser;
let site = '';

beforeAll(async () => {
  const served = await serveSite();
  site = served.url;
  browser = await launchChromium();
  return served.close;
});

afterAll(() => browser?.close());

/** Opens the site's first page. Only the site can be reached. */
async function open(options: BrowserContextOptions = {}): Promise<{ page: Page; complaints: string[] }> {
  const context = await browser.newContext(options);
  const complaints: string[] = [];
  await context.route('**', (route) => {
    const url = route.request().url();
    if (url.startsWith(site)) return route.continue();
    complaints.push(`asks for ${url}`);
    return route.abort();
  });
  context.on('response', (response) => {
    if (!response.ok()) complaints.push(`${response.status()} for ${response.url()}`);
  });
  const page = await context.newPage();
  page.on('pageerror', ({ message }) => complaints.push(message));
  await page.goto(site);
  return { page, complaints };
}

/** The term of the node that's shown as the leader, or 0 if there is none. */
async function leadersTerm(page: Page): Promise<number> {
  const terms = (await states(page)).map((state) => Number(/^leader · term (\d+)/.exec(state)?.[1] ?? 0));
  return Math.max(0, ...terms);
}

test('below any path and with only the keyboard, a visitor can kill the leader and go on to the book', async () => {
  const { page, complaints } = await open();
  await expect.poll(() => leadersTerm(page)).toBe(1);
  const kill = page.getByRole('button', { name: 'Kill the leader' });
  for (let keys = 0; keys < 60 && !(await kill.evaluate((it) => it === document.activeElement)); keys++)
    await page.keyboard.press('Tab');
  // The page takes notes itself, because the test could miss a state that passes.
  const disabled = await kill.evaluateHandle((button) => {
    const values: (string | null)[] = [];
    new MutationObserver(() => values.push(button.ariaDisabled)).observe(button, { attributes: true });
    return values;
  });
  await page.keyboard.press('Enter');
  // The cluster keeps running, so the kill lands at any moment. After some, the vote is split, and term 2 has no leader.
  await expect.poll(() => leadersTerm(page)).toBeGreaterThan(1);
  // Until then, there was no leader to kill.
  expect(await disabled.jsonValue()).toContain('true');
  await page.getByRole('link', { name: 'Introduction' }).last().click();
  await page.getByRole('heading', { name: "Who it's for" }).waitFor();
  expect(page.url()).toBe(`${site}introduction.html`);
  expect(complaints).toEqual([]);
  await page.context().close();
});

test('the page is accessible in every theme, and fits on a phone', async () => {
  const { page } = await open({ viewport: { width: 390, height: 844 } });
  await expect.poll(() => leadersTerm(page)).toBe(1);
  for (const theme of ['light', 'navy']) {
    await page.evaluate(
      (name) => document.querySelector<HTMLElement>(`#mdbook-theme-${name}`)!.click(),
      theme,
    );
    expect({ theme, found: await seriousViolations(page, 'main') }).toEqual({ theme, found: [] });
  }
  expect(await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth)).toBe(0);
  await page.context().close();
});

test('without JavaScript, there is a picture of an election', async () => {
  const { page, complaints } = await open({ javaScriptEnabled: false });
  expect(await page.locator('.cluster-still svg').isVisible()).toBe(true);
  expect(await page.getByText("one of three isn't a majority").isVisible()).toBe(true);
  expect(complaints).toEqual([]);
  await page.context().close();
});
