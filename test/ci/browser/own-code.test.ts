import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { deriveTree } from '../../../src/course/derive/derive-tree.ts';
import type { Language } from '../../../src/course/lessons/languages.ts';
import { seriousViolations } from '../../support/accessibility.ts';
import { launchChromium } from '../../support/chromium.ts';
import { CHAT, ELECTION, figure, press, seconds } from '../../support/cluster-page.ts';
import { readStory } from '../../support/page-cluster.ts';
import { type ServedSite, serveSite } from '../../support/site.ts';

const MESSAGES = 'fundamentals/02-message-passing.html';
const QUEUE = 'fundamentals/03-queue-system.html';

let site: ServedSite;
let browser: Browser;

beforeAll(async () => {
  site = await serveSite();
  browser = await launchChromium();
});

afterAll(async () => {
  site?.close();
  await browser?.close();
});

/** Stores our solution as the reader's work. @param edit changes each file that they write in */
async function save(page: Page, language: Language, edit = (text: string, _starter: string) => text) {
  const session = Number(await figure(page).getAttribute('data-session'));
  const solution = await deriveTree(language, { session, kind: 'snapshot' });
  const items = [...(await deriveTree(language, { session, kind: 'starter' }))]
    .filter(([path, starter]) => starter !== solution.get(path))
    .map(([path, starter]) => [
      `dsc-work file ${language}/${path}`,
      JSON.stringify({ starter, text: edit(solution.get(path)!, starter) }),
    ]);
  await page.evaluate((work) => void Object.assign(localStorage, work), Object.fromEntries(items));
}

async function open(path: string, language: Language): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 390, height: 844 } });
  page.setDefaultTimeout(120_000);
  onTestFinished(() => page.close());
  await page.goto(site.url + path);
  await save(page, language);
  await page.reload();
  await page.evaluate((name) => document.documentElement.setAttribute('data-language', name), language);
  await figure(page).scrollIntoViewIfNeeded();
  return page;
}

/** @param moment virtual ms; it can be beyond the slider's end */
const goTo = (page: Page, moment: number) =>
  figure(page)
    .locator('.cluster-live:not([inert]) [type=range]')
    .evaluate(
      (slider, max) => Object.assign(slider, { max, value: max }).dispatchEvent(new Event('input')),
      moment,
    );

test.for([
  [QUEUE, 'typescript'],
  ['data-store/06-replication.html', 'typescript'],
  [CHAT, 'typescript'],
  [ELECTION, 'typescript'],
  [QUEUE, 'python'],
  [CHAT, 'python'],
] as const)('in %s, correct code in %s tells the same story as ours', async ([path, language]) => {
  const page = await open(path, language);
  const { picture } = await readStory((await figure(page).getAttribute('id'))!.replace('cluster-', ''));
  const nodesAt = async (moment: number) => {
    await goTo(page, moment);
    await expect.poll(() => seconds(page)).toBeCloseTo(moment / 1_000, 2);
    return figure(page).locator('.cluster-nodes').first().textContent();
  };
  const ours = await nodesAt(picture);
  expect(page.workers().filter((worker) => worker.url().includes('clusters'))).toEqual([]);
  await press(page, 'Run your code');
  await page.getByText('These nodes run your code').waitFor();
  await nodesAt(picture + 100);
  expect(await nodesAt(picture)).toBe(ours);
  expect(await figure(page).locator('.own-nodes .ui-problem').textContent()).toBe('');
});

test('whatever goes wrong is said in words, and our solution runs again afterward', async () => {
  const page = await open(MESSAGES, 'typescript');
  const problemWith = async (edit: Parameters<typeof save>[2]) => {
    await save(page, 'typescript', edit);
    await page.getByRole('button', { name: 'Run your code' }).click();
    const outcome = await page.getByText(/These nodes run your code|The cluster has stopped/).textContent();
    if (!outcome!.includes('stopped')) await goTo(page, 5_000);
    return page.locator('.own-nodes').getByRole('alert').textContent();
  };
  // Ours stands in only for a function that the reader hasn't begun.
  const begun = (starter: string) => starter.replaceAll("throw new Error('not implemented", 'let begun; $&');
  expect(await problemWith((_, starter) => begun(starter))).toMatch(
    /haven't written yet at messaging\/\w+.ts:\d+/,
  );
  for (const [line, words] of [
    [')', /can't be loaded at \S+:1. SyntaxError/],
    ["import assert from 'node:assert'; assert.equal(1, 2);", /crashed at \S+:1. AssertionError/],
    ["Promise.reject(new Error('oh'));", /crashed at \S+:1. Error: oh/],
    ['process.exit(3);', /exited with code 3/],
    ["import { spawn } from 'node:child_process'; spawn('ls');", /uses child_process.spawn at \S+:1/],
    ["for (;;) console.log('once again');", /prints more than/],
    ['const spin = () => setImmediate(spin); spin();', /more messages and timers/],
    ['for (;;);', /The loop at \S+:1 doesn't end/],
  ] as const)
    expect(await problemWith((text) => `${line}\n${text}`)).toMatch(words);
  expect(await seriousViolations(page, '.own-nodes')).toEqual([]);
  await press(page, 'Run our solution');
  await goTo(page, 5_000);
  await figure(page).locator('.cluster-calls').getByText('counter 1').waitFor();
});
