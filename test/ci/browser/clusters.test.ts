import { join } from 'node:path';
import type { BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { simulatorForPages, solutionForPages } from '../../../src/book/clusters/page-scripts.ts';
import { incidentIds, loadIncident } from '../../../src/course/incidents/incidents.ts';
import { clusterBytes, MAX_CLUSTER_BYTES } from '../../support/cluster-bytes.ts';
import {
  CHAT,
  ELECTION,
  figure,
  OLD_LEADER,
  openCluster,
  pause,
  press,
  seconds,
  states,
} from '../../support/cluster-page.ts';
import { everythingIn, readSetup, runTo, type WithSimulator } from '../../support/page-cluster.ts';
import { type RenderedBook, renderBook } from '../../support/rendered-book.ts';
import { repeats } from '../../support/repeats.ts';

const INCIDENTS = await incidentIds();

let book: RenderedBook;

beforeAll(async () => {
  book = await renderBook();
});

afterAll(() => book?.close());

const open = (path: string, options?: BrowserContextOptions) => openCluster(book, path, options);

/** Lets the page draw 20 frames. A cluster that's running moves in each of them. */
const someFrames = (page: Page) =>
  page.evaluate(async () => {
    for (let frame = 0; frame < 20; frame++) await new Promise(requestAnimationFrame);
  });

test.each(['old-leader', 'gap'])('%s has the same events in Chromium as in Node', async (name) => {
  const { plan, actions } = await readSetup(name);
  const context = await book.browser.newContext();
  const page = await context.newPage();
  const [simulator, program] = [await simulatorForPages(), await solutionForPages(plan.about.session)];
  await page.addScriptTag({ content: `window.simulator = ${simulator}; window.program = ${program};` });
  const events = await page.evaluate(
    async ([given, given2, everything]) => {
      const { simulator, program } = window as WithSimulator;
      const run = new simulator.ClusterRun(program, given, given2);
      await run.goTo(4_500);
      await run.goTo(1_000);
      await run.goTo(4_000);
      return new Function(`return (${everything})(arguments[0])`)(run) as string;
    },
    [plan, actions, everythingIn.toString()] as const,
  );
  expect(events).toBe(everythingIn(await runTo({ plan, actions }, 4_000)));
  await context.close();
});

describe('a cluster in a page', () => {
  test('can be run as soon as its buttons are there', async () => {
    const page = await book.browser.newPage();
    const complaints: string[] = [];
    page.on('pageerror', ({ message }) => complaints.push(message));
    await page.goto(`file://${join(book.folder, ELECTION)}`);
    await figure(page).scrollIntoViewIfNeeded();
    await press(page, 'Run');
    const shown = ['Step', 'Isolate node3', 'Heal', 'More controls'];
    expect(
      (await figure(page).locator('button:visible, select:visible, input:visible').allTextContents()).slice(
        1,
      ),
    ).toEqual(shown);
    await expect.poll(() => states(page)).toContain('leader · term 1');
    expect(complaints).toEqual([]);
    await page.close();
  });

  test('tells its ending only once it has run', async () => {
    const page = await open(OLD_LEADER);
    const ending = figure(page).getByText('The terms show that the logs match');
    const { end } = await readSetup('old-leader');
    await figure(page).getByLabel('Speed').selectOption('real time');
    expect(await ending.isVisible()).toBe(false);
    await press(page, 'Run');
    await ending.waitFor();
    expect(await seconds(page)).toBeGreaterThanOrEqual(end! / 1_000);
    await page.context().close();
  });

  test('stops at its end, leads to its caption on a laptop, and goes on after a fault', async () => {
    const page = await open(OLD_LEADER, { viewport: { width: 1366, height: 768 } });
    const { end } = await readSetup('old-leader');
    await figure(page).getByLabel('Speed').selectOption('real time');
    await press(page, 'Run');
    await press(page, 'The end. Read what happened');
    const bottom = () => figure(page).evaluate((element) => element.getBoundingClientRect().bottom);
    await expect.poll(bottom).toBeLessThanOrEqual(768);
    await someFrames(page);
    expect(await seconds(page)).toBe(end! / 1_000);
    await press(page, 'Kill node3');
    await expect.poll(() => seconds(page)).toBeGreaterThan(end! / 1_000);
    expect(await figure(page).locator('.cluster-end').count()).toBe(0);
    await page.context().close();
  });

  test('tells its ending earlier if the reader asks', async () => {
    const page = await open(OLD_LEADER);
    await figure(page).getByText('What happens', { exact: true }).click();
    expect(await figure(page).getByText('The terms show that the logs match').isVisible()).toBe(true);
    await page.context().close();
  });

  test("has room for a new leader's entry", async () => {
    const page = await open(OLD_LEADER);
    const entry = figure(page).locator('.ui-nodes b', { hasText: 'no-op' }).first();
    expect(await entry.evaluate((words) => words.scrollWidth - words.clientWidth)).toBe(0);
    await page.context().close();
  });

  test('runs, stops, steps, and goes back, without a server', async () => {
    const page = await open(ELECTION);
    expect(await states(page)).toEqual(Array(3).fill('follower · term 0'));
    await press(page, 'Run');
    await expect.poll(() => states(page)).toContain('leader · term 1');
    await pause(page);
    const stopped = await seconds(page);
    await someFrames(page);
    expect(await seconds(page)).toBe(stopped);
    await press(page, 'Back');
    await expect.poll(() => seconds(page)).toBeLessThan(stopped);
    const before = await seconds(page);
    await press(page, 'Step');
    await figure(page).getByRole('button', { name: 'Run', exact: true }).waitFor();
    expect(await seconds(page)).toBeGreaterThan(before);
    await page.context().close();
  });

  test('goes another way when the reader does something', async () => {
    const page = await open(OLD_LEADER);
    await press(page, 'Kill node1');
    await figure(page).getByText('node1 is dead').first().waitFor();
    // What would have happened next doesn't happen anymore.
    expect(await figure(page).locator('.cluster-time li').allTextContents()).toEqual(['1.45 s: kill node1']);
    await page.context().close();
  });

  test('tells its story only if that has happened, and can start over', async () => {
    const page = await open(ELECTION);
    const { end } = await readSetup('raft-election');
    const ending = figure(page).getByText('until we kill it');
    await figure(page).getByLabel('Speed').selectOption('10 times faster');
    await press(page, 'Isolate node3');
    await press(page, 'Run');
    await expect.poll(() => seconds(page)).toBeGreaterThan(end! / 1_000);
    expect(await ending.isVisible()).toBe(false);
    await press(page, 'Start over');
    await expect.poll(() => seconds(page)).toBe(0.6);
    await press(page, 'Run');
    await ending.waitFor();
    expect(await figure(page).locator('.cluster-time li').allTextContents()).toEqual(['2.00 s: kill node1']);
    await press(page, 'Start over');
    await ending.waitFor({ state: 'hidden' });
    await page.context().close();
  });

  test('a double click is one fault, and a button with nothing to do says so', async () => {
    const page = await open(OLD_LEADER);
    const alert = () => figure(page).getByRole('alert').textContent();
    await figure(page).getByRole('button', { name: 'Kill node1' }).dblclick({ delay: 100 });
    await press(page, 'Kill the leader', { force: true });
    await expect.poll(alert).toBe('No node leads right now.');
    await press(page, 'Heal');
    await expect.poll(alert).toContain('To bring node1 back, press its Restart button.');
    expect(await figure(page).locator('.cluster-time li').allTextContents()).toEqual(['1.45 s: kill node1']);
    await page.context().close();
  });

  test('numbers what a client writes, and says why a fault is impossible', async () => {
    const page = await open(OLD_LEADER);
    const done = figure(page).locator('.cluster-time li');
    for (const count of [1, 2, 3]) {
      await press(page, 'Write');
      await expect.poll(() => done.count()).toBe(count);
    }
    const writes = (await done.allTextContents()).map((text) => text.split('s: ').at(-1));
    expect(writes).toEqual([1, 2, 3].map((n) => `POST n=${n} at node1`));
    await figure(page).getByText('More faults').click();
    await press(page, 'Partition');
    await expect
      .poll(() => figure(page).getByRole('alert').textContent())
      .toBe('There must be nodes on both sides.');
    await page.context().close();
  });

  test('lets readers speak in a chat, and shows who has the message', async () => {
    const page = await open(CHAT);
    const logs = () => figure(page).locator('.cluster-live .cluster-log').allTextContents();
    await press(page, 'Say hello as alice');
    await expect.poll(logs).toEqual(Array(4).fill('hello1 alice'));
    await pause(page);
    await press(page, 'Isolate bob');
    await press(page, 'Say hello as bob');
    await expect.poll(async () => (await logs()).at(-1)).toBe('hello1 alicehellono ack');
    await page.context().close();
  });

  test('moves in steps for readers who prefer reduced motion', async () => {
    const page = await open(ELECTION, { reducedMotion: 'reduce' });
    await press(page, 'Step');
    await expect.poll(() => states(page)).toContain('candidate · term 1');
    await page.context().close();
  });

  test('stops exactly at its end for them, too', async () => {
    const page = await open(OLD_LEADER, { reducedMotion: 'reduce' });
    const { end } = await readSetup('old-leader');
    await figure(page)
      .getByRole('slider')
      .evaluate((input: HTMLInputElement, to) => {
        Object.assign(input, { max: to, value: to });
        input.dispatchEvent(new Event('input'));
      }, end! - 100);
    await expect.poll(() => seconds(page)).toBe((end! - 100) / 1_000);
    await press(page, 'Step');
    await figure(page).locator('.cluster-end').waitFor();
    expect(await seconds(page)).toBe(end! / 1_000);
    await page.context().close();
  });
});

describe('a link to a moment', () => {
  /** What a reader sees of the moment. */
  const seen = async (page: Page) => ({
    clock: await figure(page).locator('.cluster-clock').textContent(),
    states: await states(page),
    actions: await figure(page).locator('.cluster-time li').allTextContents(),
    ring: await figure(page).locator('.cluster-drawing').innerHTML(),
  });

  test('shows the same run to someone else, and scrolls to it', async () => {
    const page = await open(OLD_LEADER);
    await press(page, 'Kill node2');
    await press(page, 'Write');
    await expect.poll(() => seconds(page)).toBeGreaterThan(1.47);
    await press(page, 'Copy link');
    await figure(page).getByRole('button', { name: 'Copied' }).waitFor();
    const link = page.url();
    expect(link).toMatch(/#cluster-old-leader&seed=52&at=\d+&do=\d+\+kill\+node2&do=\d+\+call/);

    const other = await page.context().newPage();
    await other.goto(link);
    await figure(other).locator('.cluster-live:not([inert])').waitFor();
    await expect.poll(() => seen(other)).toEqual(await seen(page));
    await expect.poll(() => other.evaluate(() => window.scrollY)).toBeGreaterThan(1_000);
    await press(other, 'More controls');
    await press(other, 'Copy link');
    await expect.poll(() => other.url()).toBe(link);
    await page.context().close();
  });
});

test('nothing is loaded until a cluster is near the view, and nothing runs while it is out of sight', async () => {
  const context = await book.browser.newContext();
  const page = await context.newPage();
  const asked: string[] = [];
  page.on('request', (request) => asked.push(request.url()));
  await page.goto(`file://${join(book.folder, OLD_LEADER)}`);
  await page.waitForLoadState('load');
  const loaded = () => asked.filter((url) => url.includes('assets/clusters'));
  expect(loaded()).toEqual([]);
  await figure(page).scrollIntoViewIfNeeded();
  await figure(page).locator('.ui-node').first().waitFor();
  expect(loaded()).toHaveLength(3);
  await press(page, 'Run');
  await page.evaluate(() => window.scrollTo(0, 0));
  await someFrames(page);
  const stopped = await seconds(page);
  await someFrames(page);
  expect(await seconds(page)).toBe(stopped);
  await context.close();
});

test('clusters add less than 80 kB to a page', async () => {
  const bytes = await clusterBytes(book);
  expect(bytes.size).toBeGreaterThanOrEqual(7);
  expect([...bytes].filter(([, added]) => added > MAX_CLUSTER_BYTES)).toEqual([]);
});

describe('an incident in a page', () => {
  async function openIncident(id: string, options: BrowserContextOptions = {}) {
    const page = await book.browser.newPage({ permissions: ['clipboard-write'], ...options });
    onTestFinished(() => page.close());
    await page.goto(`file://${join(book.folder, 'reference/on-call.html')}#cluster-${id}`);
    const own = page.locator(`#cluster-${id}`);
    const box = own.getByLabel('Or type a step');
    return {
      page,
      own,
      box,
      type: (steps: string) => box.fill(steps).then(() => box.press('Enter')),
      /** The steps without their moments. */
      steps: async () =>
        (await own.locator('.cluster-form > details pre').textContent())!.replace(/^\d+ /gm, '').split('\n'),
    };
  }

  async function verdictAfter(id: string, steps: readonly string[]) {
    const { own, type } = await openIncident(id);
    await type(steps.join('\n'));
    return own.locator('.cluster-verdict[aria-busy=false]', { hasNotText: 'Not reproduced' }).textContent();
  }

  test("its box takes the page's own example, roles, and lines with a moment", async () => {
    const { page, own, type, steps } = await openIncident('session-4');
    const example = await page.locator('code', { hasText: 'so that node3 runs first' }).textContent();
    for (const line of [...example!.trim().split('\n'), 'kill leader', 'wait 2s', '9000 heal'])
      await type(line);
    await expect
      .poll(steps)
      .toEqual([
        'call node1 PUT /color value=blue',
        'kill node1',
        'timeout node3',
        'call node3 GET /color',
        'kill node3',
        'heal',
      ]);
    expect(await own.locator('.cluster-calls li').last().textContent()).toContain('blue');
    expect(await own.locator('.cluster-form > details').textContent()).toMatch(/scenario\.txt.*9000 heal$/s);
    expect(await own.getByRole('alert').count()).toBe(0);
  });

  test('a refused step is explained at the box, and a reply is a fault until it has got lost', async () => {
    const { own, box, type } = await openIncident('session-4');
    await type('kil node1');
    const alert = own.getByRole('alert');
    expect(await alert.textContent()).toContain('Did you mean "kill"?');
    expect(Math.abs((await alert.boundingBox())!.y - (await box.boundingBox())!.y)).toBeLessThan(60);
    const faults = () => own.locator('.cluster-faults').textContent();
    await type('lose-reply node1 client');
    await expect.poll(faults).toBe('Faults: the next reply from node1 to client set to get lost');
    expect(await alert.count()).toBe(0);
    await type('call node1 GET /order');
    await expect.poll(faults).toBe('');
  });

  test('the steps survive a reload, also those after a link was copied, until the reader starts over', async () => {
    const { page, own, type, steps } = await openIncident('session-4');
    await type('kill node3');
    await own.getByRole('button', { name: 'Copy link' }).click();
    await own.getByRole('button', { name: 'Copied' }).waitFor();
    await type('pause node2');
    await expect.poll(steps).toEqual(['kill node3', 'pause node2']);
    await page.reload();
    await own.scrollIntoViewIfNeeded();
    expect(await steps()).toEqual(['kill node3', 'pause node2']);
    await own.getByRole('button', { name: 'Start over' }).click();
    await expect.poll(steps).toEqual(['']);
    await page.reload();
    await own.scrollIntoViewIfNeeded();
    expect(await steps()).toEqual(['']);
  });

  test("starting over in someone else's link keeps the reader's own steps", async () => {
    const { page, own, type, steps } = await openIncident('session-4');
    const startOver = () => own.getByRole('button', { name: 'Start over' }).click();
    await type('kill node3');
    await own.getByRole('button', { name: 'Copy link' }).click();
    await own.getByRole('button', { name: 'Copied' }).waitFor();
    const link = page.url();
    await type('pause node2');
    await expect.poll(steps).toEqual(['kill node3', 'pause node2']);
    await page.goto('about:blank');
    await page.goto(link);
    expect(await steps()).toEqual(['kill node3']);
    await startOver();
    await expect.poll(steps).toEqual(['']);
    await page.reload();
    await own.scrollIntoViewIfNeeded();
    expect(await steps()).toEqual(['kill node3', 'pause node2']);
  });

  test('its picture shows what its verdict says', async () => {
    const { own, type } = await openIncident('session-7');
    await type('cut chat2 chat1\nsay alice sell\nwait 1s\nrestart chat2\nheal\nwait 4s');
    await own.getByText('the room shows "sell" more often').waitFor();
    const screen = own.locator('.cluster-people').getByLabel('Messages at alice').locator('b');
    await expect.poll(() => screen.allTextContents()).toEqual(['sell', 'sell']);
  });

  test.for(repeats(INCIDENTS))('%s can be reproduced', async (id) => {
    const { scenario } = await loadIncident(id);
    expect(await verdictAfter(id, [...scenario, 'wait 3s'])).toContain('✔ Reproduced');
  });

  test('its verdict is about the run in its picture, as far as that has come', async () => {
    const { own, type } = await openIncident('session-7');
    const verdict = () => own.locator('.cluster-verdict').textContent();
    await type((await loadIncident('session-7')).scenario.join('\n'));
    await expect.poll(verdict).toBe('Not reproduced yet. A client is still waiting for a response.');
    await type('wait 3s');
    await expect.poll(verdict).toContain('✔ Reproduced: the room shows "sell" more often');
    await own.getByRole('button', { name: 'Start over' }).click();
    await expect.poll(verdict).toBe('Not reproduced yet.');
  });

  test('on a phone, its controls, its drawing, the responses, and the verdict are on one screen', async () => {
    const page = await book.browser.newPage({ viewport: { width: 390, height: 844 } });
    onTestFinished(() => page.close());
    await page.goto(`file://${join(book.folder, 'reference/on-call.html')}#cluster-session-4`);
    const own = page.locator('#cluster-session-4');
    await own.getByText('Not reproduced yet').waitFor();
    const top = (await own.locator('.cluster-controls').boundingBox())!.y;
    const verdict = (await own.locator('.cluster-verdict').boundingBox())!;
    const linesOfLongVerdict = 5;
    expect(verdict.y + linesOfLongVerdict * verdict.height - top).toBeLessThan(844);
  });

  test("what breaks our code, too, doesn't count", async () => {
    const steps = ['call node1 PUT /ann value=1', 'restart node1 node2 node3 --wipe', 'call node1 GET /ann'];
    expect(await verdictAfter('session-3', steps)).toContain('proves nothing');
  });
});
