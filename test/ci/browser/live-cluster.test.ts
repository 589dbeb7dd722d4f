import { cp, mkdtemp, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { WorkspaceBackend } from '../../../src/book/server/panel-backend.ts';
import { type BookServer, serveBook } from '../../../src/book/server/serve.ts';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import type { BrokenProperty } from '../../../src/verify/outcome.ts';
import { seriousViolations } from '../../support/accessibility.ts';
import { launchChromium } from '../../support/chromium.ts';
import { ELECTION, figure, press, states } from '../../support/cluster-page.ts';
import { courseIn } from '../../support/course-folder.ts';
import { dsc, json } from '../../support/dsc.ts';
import { visit } from '../../support/live-page.ts';
import { sendWithNewIds } from '../../support/new-ids.ts';
import type { ReplayOutput, StatusOutput } from '../../support/outputs.ts';
import { builtBook } from '../../support/rendered-book.ts';
import { translate } from '../../support/translate.ts';

const CHAPTER = 'fundamentals/02-message-passing.html';

let folder = '';
let workspace = '';
let browser: Browser;
let cluster: WorkspaceBackend;
let server: BookServer;
let page: Page;
let complaints: string[];

/** Starts session 1 with code that gives a new id to each later attempt. */
beforeAll(async () => {
  folder = await realpath(await mkdtemp(join(tmpdir(), 'dsc-live-')));
  workspace = join(folder, 'course');
  const start = ['start', 'session-1', '--runtime', 'process', '--yes', '--dir', workspace];
  await courseIn(workspace, '1');
  await writeSolution(join(folder, 'solution'), 1);
  await cp(join(folder, 'solution', 'typescript'), join(workspace, 'typescript'), { recursive: true });
  await sendWithNewIds(workspace);
  expect((await dsc(start, folder)).exitCode).toBe(0);
  cluster = new WorkspaceBackend(workspace);
  server = await serveBook(await builtBook(), 0, cluster);
  browser = await launchChromium();
  ({ page, complaints } = await visit(browser, `${server.url}/${CHAPTER}`));
});

afterAll(async () => {
  await page?.unrouteAll({ behavior: 'ignoreErrors' });
  await browser?.close();
  await server?.close();
  await cluster?.end();
  await dsc(['stop'], workspace);
  await rm(folder, { recursive: true, force: true });
});

const card = (name: string) => page.locator('.ui-node', { has: page.getByText(name, { exact: true }) });
const state = (name: string) => card(name).locator('.ui-state').textContent();

describe('a real cluster beside the chapter', () => {
  test('a killed node is shown and announced as dead, and can be started again', async () => {
    await expect.poll(() => state('node2')).toBe('running');
    await page.getByRole('button', { name: 'Kill node2' }).click();
    await expect.poll(() => state('node2')).toBe('dead');
    await expect.poll(() => page.locator('.ui-news').textContent()).toContain('node2 is dead');
    const { nodes } = json<StatusOutput>(await dsc(['status', '--json'], workspace));
    expect(nodes.find(({ name }) => name === 'node2')!.state.status).toBe('exited');
    await page.getByRole('button', { name: 'Restart node2' }).click();
    await expect.poll(() => state('node2')).toBe('running');
  });

  test("messages to an isolated node are shown as lost until it's healed", async () => {
    await page.getByRole('button', { name: 'Isolate node3' }).click();
    const inForce = () => page.locator('.ui-in-force').textContent();
    await expect.poll(inForce).toContain('node3 isolated');
    const body = '{"to":"node3","type":"echo","data":"hello","deadlineMs":500}';
    await dsc(['call', 'node1', 'POST', '/send', '-d', body], workspace);
    await page.getByText('The messages as text').click();
    const row = page.locator('#live-panel tr', { hasText: 'echo' }).first();
    await expect.poll(() => row.textContent()).toMatch(/node1node3.*cut/);
    await page.getByRole('button', { name: 'Heal' }).click();
    await expect.poll(inForce).not.toContain('isolated');
  });

  test('a delayed message is followed until it arrives, even after its sender has given up', async () => {
    await dsc(['chaos', 'delay', '60s'], workspace);
    const body = '{"to":"node2","type":"echo","data":"late","deadlineMs":200}';
    await dsc(['call', 'node1', 'POST', '/send', '-d', body], workspace);
    await page
      .locator('#live-panel details', { hasText: 'The messages as text' })
      .evaluate((details) => details.setAttribute('open', ''));
    const row = page.locator('#live-panel tr', { hasText: /node1node2.*late/ }).first();
    await expect.poll(() => row.textContent()).toContain('on its way, caller gave up');
    await page.getByRole('button', { name: 'Heal' }).click();
    await expect.poll(() => row.textContent()).toContain('arrived after');
  });

  test('the panel starts dsc verify, shows each check as it ends, and replays the failed one step by step', async () => {
    await page.getByRole('button', { name: 'Verify' }).click();
    const failed = page.locator('.ui-check[data-verdict=fail]');
    await failed.waitFor();
    expect(await page.locator('.ui-check[data-verdict=pass]').count()).toBeGreaterThan(0);
    await page.getByRole('button', { name: 'Verify' }).waitFor();
    await failed.getByText('Timeline').click();
    const shown = await failed.locator('.ui-timeline [data-kind] .ui-label').allTextContents();
    await failed.getByRole('link', { name: 'Step through it' }).click();
    await page.getByText(/^Step \d+ of \d+/).waitFor();

    const { check } = json<ReplayOutput>(await dsc(['replay', '--json'], workspace));
    const steps = (check.outcome as BrokenProperty).timeline.rows;
    const labels = await page.locator('.ui-timeline [data-kind] .ui-label').allTextContents();
    const told = (text: string) => text.replace(/^(lost, |fault, |response, )?(\S+( to \S+)?: )?/, '');
    expect(labels).toEqual(shown);
    expect(labels.map(told)).toEqual(steps.map(({ label }) => told(label)));

    expect(await seriousViolations(page, '.ui-replay')).toEqual([]);
    expect(await page.locator('.ui-replay').boundingBox()).toEqual({ x: 0, y: 0, ...page.viewportSize() });
    const section = page.getByRole('link', { name: 'The section that explains it' });
    expect(await section.getAttribute('href')).toContain(check.chapter.replace('.md', '.html'));
    // The same figure as in the chapters shows the step's message on its way.
    const names = await page.locator('.ui-replay .cluster-ring .name').allTextContents();
    expect(names).toEqual(expect.arrayContaining(['node1', 'node2']));
    await page.locator('.ui-replay .cluster-ring .message').waitFor();
    const step = () => page.getByText(/^Step \d+ of/).textContent();
    const broke = steps.findIndex(({ decisive }) => decisive) + 1;
    expect(await step()).toContain(`Step ${broke} of ${steps.length}`);
    await page.getByRole('button', { name: 'Back' }).press('Enter');
    expect(await step()).toContain(`Step ${broke - 1} of`);
    await page.keyboard.press('Home');
    expect(await step()).toContain('Step 1 of');
    await page.locator('.ui-timeline .ui-label button').first().press('Enter');
    expect(await page.locator('.ui-timeline pre').textContent()).toContain(
      (steps[0]!.event as { path: string }).path,
    );
    expect(await page.locator('[aria-current=step]').count()).toBe(1);
    expect(page.url()).toContain(CHAPTER.replace(/.*\//, ''));
    await page.getByRole('link', { name: 'Back to the live cluster' }).click();
    await expect.poll(() => state('node1')).toBe('running');
    await page.reload();
    const verdict = page.locator('.live-panel > header .ui-verdict');
    await expect
      .poll(() => verdict.textContent())
      .toContain(`Seen: ${(check.outcome as BrokenProperty).seen}`);
    await verdict.locator('summary').click();
    expect(await verdict.getByRole('link').getAttribute('href')).toContain(`check=${check.id}`);
    expect(complaints).toEqual([]);
  });

  test("on a phone, a replay's labels are on the screen", async () => {
    const viewport = { width: 390, height: 844 };
    const { page: phone } = await visit(browser, await replayAddress(), { viewport });
    const timeline = phone.locator('.ui-scroll', { has: phone.locator('.ui-timeline') });
    expect(await timeline.evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
    expect((await phone.locator('.ui-label').first().boundingBox())!.width).toBeGreaterThan(250);
    await phone.context().close();
  });
});

/** Of the check that has failed above. */
function replayAddress(): Promise<string> {
  return page.locator('.ui-verdict a').evaluate((link: HTMLAnchorElement) => link.href);
}

describe('a page that the browser translates', () => {
  async function translated(url: string): Promise<Page> {
    const { page } = await visit(browser, url);
    onTestFinished(async () => {
      await page.unrouteAll({ behavior: 'ignoreErrors' });
      await page.context().close();
    });
    await translate(page);
    return page;
  }

  test('has a translated text, but its code and the panel stay true', async () => {
    const page = await translated(`${server.url}/${CHAPTER}`);
    expect(await page.locator('main p > font').count()).toBeGreaterThan(0);
    expect(await page.locator('code font').count()).toBe(0);
    await page.getByRole('button', { name: 'Kill node2' }).click();
    await page.getByText('2 of 3 nodes running').waitFor();
    await page.getByRole('button', { name: 'Restart node2' }).click();
    await page.getByText('3 of 3 nodes running').waitFor();
  });

  test('steps through a replay', async () => {
    const page = await translated(await replayAddress());
    await page.getByRole('button', { name: 'First' }).click();
    await page.getByRole('button', { name: 'Forward' }).click();
    await page.getByText(/^Step 2 of/).waitFor();
  });

  test('asks for a prediction', async () => {
    const page = await translated(`${server.url}/${CHAPTER}`);
    await page.getByRole('button', { name: 'Predict it here' }).click();
    await page.getByRole('button', { name: 'Break it, and measure' }).waitFor();
  });

  test('runs a figure', async () => {
    const page = await translated(`${server.url}/${ELECTION}`);
    await figure(page).scrollIntoViewIfNeeded();
    await press(page, 'Run');
    await expect.poll(() => states(page)).toContain('leader · term 1');
  });
});
