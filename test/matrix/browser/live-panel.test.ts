import { once } from 'node:events';
import { rm, symlink } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Locator, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { PlainBook } from '../../../src/book/server/plain-book.ts';
import { type BookServer, serveBook } from '../../../src/book/server/serve.ts';
import type { NodesEvent } from '../../../src/observe/model/events.ts';
import { contrastViolations, seriousViolations } from '../../support/accessibility.ts';
import { PANEL_PARTS, type Visit, visit } from '../../support/live-page.ts';
import { MadeUpCluster } from '../../support/made-up-cluster.ts';
import { madeUpEvents, madeUpFault, madeUpMessage, type SystemKind } from '../../support/made-up-events.ts';
import { drawn } from '../../support/read-book.ts';
import { type RenderedBook, renderBook } from '../../support/rendered-book.ts';

const CHAPTER = 'consensus/13-raft-leader-election.html';
/** Without diagrams, a page loads in half the time. */
const PLAIN_PAGE = 'promises/consensus.html';
const WIDE = { width: 1600, height: 1000 };
const LAPTOP = { width: 1366, height: 768 };
const MEDIUM = { width: 1100, height: 900 };
const PHONE = { width: 390, height: 844 };
const THEMES = ['light', 'navy'];
/** The folder for screenshots of the panel that a person can look at. By default, there are none. */
const PICTURES = process.env.DSC_PICTURES;

let book: RenderedBook;
let cluster: MadeUpCluster;
let server: BookServer;
let visits: Visit[] = [];

beforeAll(async () => {
  book = await renderBook();
  cluster = new MadeUpCluster();
  server = await serveBook(book.folder, 0, cluster);
});

afterEach(async () => {
  const complaints = visits.flatMap((visited) => visited.complaints);
  for (const { page } of visits) {
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    await page.context().close();
  }
  visits = [];
  cluster.begin([]);
  cluster.acts.length = 0;
  cluster.written = 'typescript';
  expect(complaints).toEqual([]);
});

afterAll(async () => {
  await server?.close();
  await book?.close();
});

async function read(options: Parameters<typeof visit>[2] = {}, path = PLAIN_PAGE): Promise<Page> {
  const visited = await visit(book.browser, `${server.url}/${path}`, options);
  visits.push(visited);
  return visited.page;
}

const panel = (page: Page) => page.locator('#live-panel');
const toggle = (page: Page) => page.getByRole('button', { name: 'Live cluster', exact: true });

async function picture(page: Page, name: string): Promise<void> {
  if (PICTURES) await page.screenshot({ path: join(PICTURES, `live-${name}.png`) });
}

test("it's also beside plain pages, which are replaced as soon as the book is built", async () => {
  cluster.begin(madeUpEvents('raft', Date.now()));
  const unbuilt = join(book.folder, '..', `${basename(book.folder)}-unbuilt`);
  const plain = await serveBook(unbuilt, 0, cluster, new PlainBook());
  const { page, complaints } = await visit(book.browser, `${plain.url}/${CHAPTER}`);
  try {
    await panel(page).getByText('Terms, votes, and logs').waitFor();
    await drawn(page);
    expect(await seriousViolations(page, PANEL_PARTS)).toEqual([]);
    await picture(page, 'plain');
    await symlink(book.folder, unbuilt);
    await page.locator('#mdbook-sidebar').waitFor();
    expect(complaints).toEqual([]);
  } finally {
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    await page.context().close();
    await plain.close();
    await rm(unbuilt, { force: true });
  }
});

test("every system's view is readable in every theme, on a screen and a phone", async () => {
  const seen: Record<SystemKind, string> = {
    messages: 'Messages handled',
    queue: 'Tasks',
    ring: 'The ring',
    replicas: 'The replicas',
    chat: 'Rooms',
    raft: 'Terms, votes, and logs',
  };
  cluster.begin(madeUpEvents('messages', Date.now()));
  const page = await read({ theme: 'light' });
  await panel(page).waitFor();
  for (const summary of await page.locator('#live-panel summary').all()) await summary.click();
  for (const [at, kind] of (Object.keys(seen) as SystemKind[]).entries()) {
    await page.setViewportSize(at % 2 === 0 ? WIDE : PHONE);
    cluster.begin(madeUpEvents(kind, Date.now()));
    await page.getByRole('heading', { name: seen[kind] }).waitFor();
    expect(await panel(page).textContent()).not.toMatch(/NaN|undefined|null/);
    for (const theme of kind === 'raft' ? THEMES : ['light']) {
      await page.evaluate(
        (name) => document.querySelector<HTMLElement>(`#mdbook-theme-${name}`)!.click(),
        theme,
      );
      const found = await (theme === 'light' ? seriousViolations : contrastViolations)(page, PANEL_PARTS);
      expect({ kind, theme, found }).toEqual({ kind, theme, found: [] });
      await picture(page, `${kind}-${theme}`);
    }
    const overflow = await panel(page).evaluate((root) => root.scrollWidth - root.clientWidth);
    expect({ kind, overflow }).toEqual({ kind, overflow: 0 });
  }
});

describe('a link to a task', () => {
  const TASK = '#write-on-request-vote';
  const shown = (part: Locator) => part.innerText();

  test.each([
    ['laptop', LAPTOP, 'light', 'navy'],
    ['phone', PHONE, 'navy', 'light'],
  ])("shows it in the course's language on a %s", async (name, viewport, theme, other) => {
    cluster.written = 'python';
    const page = await read({ viewport, theme }, CHAPTER + TASK);
    await drawn(page);
    cluster.begin(madeUpEvents('raft', Date.now()));
    if (viewport === LAPTOP) await panel(page).getByText('Terms, votes, and logs').waitFor();
    const task = page.locator(TASK);
    expect(await shown(task)).toMatch(/Now write on_request_vote\n.*python\/consensus\/election\.py/s);
    expect(await shown(task)).not.toContain('election.ts');
    const box = (await task.boundingBox())!;
    expect(box.y).toBeGreaterThan(50);
    expect(box.y).toBeLessThan(viewport.height / 3);
    expect(box.x + box.width).toBeLessThan(viewport === LAPTOP ? (await panel(page).boundingBox())!.x : 390);
    expect(box.width).toBeGreaterThanOrEqual(viewport === LAPTOP ? 680 : 340);
    expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(
      0,
    );
    for (const each of [theme, other]) {
      await page.evaluate((id) => document.getElementById(id)!.click(), `mdbook-theme-${each}`);
      expect(await seriousViolations(page, TASK)).toEqual([]);
      await picture(page, `task-${name}-${each}`);
    }
    // The reader's own choice wins from then on.
    await task.getByRole('tab', { name: 'TypeScript' }).click();
    await page.goto(`${server.url}/fundamentals/02-message-passing.html`);
    expect(await shown(page.locator('#write-backoff-ms'))).toContain('Now write backoffMs');
  });

  test('is readable on paper, and without JavaScript', async () => {
    const both = /Now write onRequestVote\n.*Now write on_request_vote\n/s;
    const page = await read({}, CHAPTER + TASK);
    await page.emulateMedia({ media: 'print' });
    const printed = await shown(page.locator(TASK));
    // No one can click on paper, so the hint is printed in full.
    expect(printed).toMatch(/^Now write onRequestVote\n.*check it\.\s+Hint: the steps\s+Refuse/s);
    expect(printed).not.toMatch(/on_request_vote|Back to the explanation/);
    await picture(page, 'task-print');
    const plain = await book.browser.newPage({ javaScriptEnabled: false });
    await plain.goto(pathToFileURL(join(book.folder, CHAPTER)).href + TASK);
    expect(await shown(plain.locator(TASK))).toMatch(both);
    await picture(plain, 'task-no-script');
    await plain.close();
  });
});

describe('the panel', () => {
  test("is beside the text if there's room, covers it otherwise, and stays closed once it's closed", async () => {
    cluster.begin(madeUpEvents('raft', Date.now()));
    const wide = await read({ viewport: WIDE });
    await panel(wide).waitFor();
    const column = await wide.locator('.content main').boundingBox();
    const side = await panel(wide).boundingBox();
    expect(column!.x + column!.width).toBeLessThanOrEqual(side!.x);
    expect(column!.width).toBeGreaterThan(600);
    await wide.getByRole('button', { name: 'Close the live panel' }).click();
    // A closed panel doesn't cost the cluster anything.
    await expect.poll(() => cluster.watching).toBe(0);
    await wide.reload();
    expect(await panel(wide).isVisible()).toBe(false);
    expect(cluster.watching).toBe(0);
    await toggle(wide).click();
    expect(await panel(wide).isVisible()).toBe(true);
    for (const viewport of [MEDIUM, PHONE]) {
      const page = wide;
      await page.setViewportSize(viewport);
      await page.reload();
      expect(await panel(page).isVisible()).toBe(false);
      await toggle(page).click();
      expect(await panel(page).isVisible()).toBe(true);
      const overflow = await page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
      expect(overflow).toBeLessThanOrEqual(0);
      await page.keyboard.press('Escape');
      expect(await panel(page).isVisible()).toBe(false);
    }
  });

  test("can be used with only the keyboard, and its keys don't turn pages", async () => {
    cluster.begin(madeUpEvents('raft', Date.now()));
    const page = await read({ viewport: MEDIUM });
    await toggle(page).focus();
    await page.keyboard.press('Enter');
    expect(await page.evaluate(() => document.activeElement?.id)).toBe('ui-title');
    await page.getByRole('button', { name: 'Kill node2' }).waitFor();
    const reached: string[] = [];
    while (reached.at(-1) !== 'Pause the diagram' && reached.length < 60) {
      await page.keyboard.press('Tab');
      reached.push(
        await page.evaluate(() => {
          const { activeElement } = document;
          return activeElement?.getAttribute('aria-label') ?? activeElement?.textContent ?? '';
        }),
      );
      if (reached.at(-1) === 'Kill node2') await page.keyboard.press('Enter');
    }
    for (const name of [
      'Kill the leader',
      'Heal',
      'More faults',
      'Restart node4',
      'Isolate node5',
      'Pause the diagram',
    ])
      expect(reached).toContain(name);
    await expect.poll(() => cluster.acts).toEqual([{ do: 'kill', args: ['node2'] }]);
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('s');
    expect(page.url()).toContain(PLAIN_PAGE);
    expect(await page.locator('#mdbook-searchbar').isVisible()).toBe(false);
    await page.keyboard.press('Escape');
    expect(await page.evaluate(() => document.activeElement?.id)).toBe('ui-toggle');
  });

  test('announces what matters: which node died, which one leads, and which check failed', async () => {
    const page = await read();
    // The page announces only events from the last few seconds, so wait until it has loaded.
    await expect.poll(() => cluster.watching).toBe(1);
    cluster.begin(madeUpEvents('raft', Date.now()));
    const news = page.locator('#live-panel [role=status]').first();
    await expect.poll(() => news.textContent()).toContain('Check failed');
    const nodes = (leader: string, dead?: string): NodesEvent => ({
      type: 'nodes',
      at: Date.now(),
      nodes: ['node1', 'node2', 'node3'].map((name) => ({
        name,
        url: '',
        language: 'typescript',
        responds: name !== dead,
        more: [],
        status: name === dead ? 'exited' : 'running',
        role: name === leader ? 'leader' : 'follower',
        term: name === leader ? 7 : 4,
      })),
    });
    cluster.emit(nodes('node3', 'node2'));
    await expect.poll(() => news.textContent()).toContain('node2 is dead. node3 leads in term 7');
  });

  test('announces a healed fault once, and nothing about nodes that have stopped', async () => {
    const faults = [madeUpFault({ kind: 'isolate', node: 'node3' }, 1)];
    cluster.begin([...madeUpEvents('raft', 1), { type: 'faults', at: 1, faults }]);
    const page = await read();
    const news = () => page.locator('.ui-news').textContent();
    await page.getByRole('button', { name: 'Heal' }).click();
    await expect.poll(() => cluster.acts).toHaveLength(1);
    const note = (text: string) => ({ type: 'note', at: Date.now(), kind: 'note', text }) as const;
    cluster.emit({ type: 'faults', at: Date.now(), faults: [] });
    cluster.emit(note('The end'));
    await expect.poll(news).toContain('The end');
    expect(await news()).not.toContain('Healed');
    cluster.emit(note('node1 leads'));
    cluster.emit({ type: 'cluster', at: Date.now(), cluster: null });
    await expect.poll(news).toBe('The nodes have stopped.');
  });

  test('sends faults with the arguments of dsc chaos, and can pause the diagram', async () => {
    cluster.begin(madeUpEvents('raft', Date.now()));
    const page = await read();
    await panel(page).waitFor();
    await page.getByText('More faults').click();
    await page.getByRole('checkbox', { name: 'node1' }).check();
    await page.getByRole('checkbox', { name: 'node2' }).check();
    await page.getByRole('button', { name: 'Partition' }).click();
    await page.getByRole('button', { name: 'Delay' }).click();
    await page.getByRole('button', { name: 'Heal' }).click();
    await expect
      .poll(() => cluster.acts)
      .toEqual([
        { do: 'partition', args: ['node1,node2', 'node3,node4,node5'] },
        { do: 'delay', args: ['500ms'] },
        { do: 'heal', args: [] },
      ]);
    const drawing = () =>
      page.locator('#live-panel canvas').evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL());
    const pause = page.getByRole('button', { name: 'Pause the diagram' });
    await pause.click();
    expect(await pause.getAttribute('aria-pressed')).toBe('true');
    const frozen = await drawing();
    cluster.emit(madeUpMessage(['node1', 'node2', 'node3'], 500, Date.now()));
    cluster.emit({ type: 'log', at: Date.now(), node: 'node1', text: 'the last line' });
    await page.getByText('the last line').waitFor();
    expect(await drawing()).toBe(frozen);
    await pause.click();
    await expect.poll(drawing).not.toBe(frozen);
  });
});

test('a prediction in the text is made and measured on the cluster beside it', async () => {
  cluster.begin(madeUpEvents('raft', Date.now()));
  const page = await read({}, CHAPTER);
  const box = page.locator('aside.callout.predict');
  await box.getByRole('button', { name: 'Predict it here' }).click();
  await box.getByText('Still in force: node4 killed; node1 isolated.').waitFor();
  const question = box.getByRole('group', { name: 'Who leads then?' });
  await question.getByLabel('node1').check();
  await picture(page, 'prediction');
  await box.getByRole('button', { name: 'Break it, and measure' }).click();
  await box.getByText('You were right about 0 of 1.').waitFor();
  expect(cluster.acts).toEqual([{ do: 'kill-leader', args: [] }]);
  await question.getByText('Measured: node2, in term 7').waitFor();
  expect(
    await question.locator('label').evaluateAll((labels) => labels.map((label) => label.dataset.mark)),
  ).toEqual(['wrong', 'right', undefined]);
  await picture(page, 'prediction-measured');
  await box.getByRole('button', { name: 'Again' }).click();
  await question.getByLabel('node2').check();
});

test.each([
  ['fundamentals/03-queue-system', { do: 'kill', args: ['worker1'], for: '7s' }],
  ['data-store/05-cap-theorem', { do: 'partition', args: ['node1', 'node2,node3'] }],
])('the prediction in %s has the arguments of its command', async (chapter, action) => {
  const page = await read({}, `${chapter}.html`);
  const box = page.locator('aside.callout.predict');
  await box.getByRole('button', { name: 'Predict it here' }).click();
  await box.getByLabel('nobody').check();
  await box.getByRole('button', { name: 'Break it, and measure' }).click();
  await box.getByText('You were right about 0 of 1.').waitFor();
  expect(cluster.acts).toEqual([action]);
});

test('the page keeps up with a flood of events, in limited memory', async () => {
  cluster.begin(madeUpEvents('raft', Date.now()));
  const page = await read();
  await panel(page).waitFor();
  const devtools = await page.context().newCDPSession(page);
  const used = async () => {
    await devtools.send('HeapProfiler.collectGarbage');
    const { usedSize } = await devtools.send('Runtime.getHeapUsage');
    return usedSize;
  };
  const names = ['node1', 'node2', 'node3', 'node4', 'node5'];
  let seq = 1_000;
  const flood = async (events: number) => {
    for (let told = 0; told < events; told += 200) {
      for (let at = 0; at < 200; at++) {
        cluster.emit(madeUpMessage(names, seq++, Date.now()));
        cluster.emit({ type: 'log', at: Date.now(), node: names[at % 5]!, text: `line ${seq}` });
      }
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
    await page.getByText(`line ${seq}`).waitFor();
  };
  await flood(4_000);
  const first = await used();
  await flood(16_000);
  expect((await used()) - first).toBeLessThan(2_000_000);
  expect(await page.locator('#live-panel *').count()).toBeLessThan(1_500);
});

test("a page from another origin can't read or change anything, or show the book in a frame", async () => {
  cluster.begin(madeUpEvents('raft', Date.now()));
  const mine = await read();
  await panel(mine).waitFor();
  const other = createServer((_, response) => response.end('<title>other</title>')).listen(0, '127.0.0.1');
  await once(other, 'listening');
  const context = await book.browser.newContext();
  try {
    const page = await context.newPage();
    await page.goto(`http://127.0.0.1:${(other.address() as AddressInfo).port}/`);
    // Even if it knows the secret address.
    const tried = await page.evaluate(async (url) => {
      const ask = (path: string, options?: RequestInit) =>
        fetch(`${url}${path}`, options).then(
          () => 'read',
          () => 'refused',
        );
      const body = '{"do":"kill","args":["node1"]}';
      const headers = { 'content-type': 'application/json' };
      const act = '/panel/act';
      const frame = document.createElement('iframe');
      frame.src = `${url}/introduction.html`;
      document.body.append(frame);
      await new Promise((resolve) => frame.addEventListener('load', resolve));
      return {
        page: await ask('/introduction.html'),
        events: await ask('/panel/events'),
        act: await ask(act, { method: 'POST', headers, body }),
        plain: await ask(act, { method: 'POST', body, mode: 'no-cors' }).then(() => 'sent'),
        framed: frame.contentDocument !== null,
      };
    }, server.url);
    expect(tried).toMatchObject({ page: 'refused', events: 'refused', act: 'refused', framed: false });
    const shown = page.frames()[1]!;
    expect(await shown.locator('#mdbook-menu-bar').count()).toBe(0);
    expect(cluster.acts).toEqual([]);
  } finally {
    await context.close();
    other.close();
  }
});

describe('without a cluster', () => {
  test('the served book is complete, and says how to start one', async () => {
    cluster.begin([{ type: 'cluster', at: Date.now(), cluster: null }]);
    const page = await read();
    expect(await panel(page).isVisible()).toBe(false);
    await toggle(page).click();
    await page.getByText('No nodes are running').waitFor();
    expect(await page.getByRole('button', { name: 'Verify' }).isVisible()).toBe(false);
  });

  test("once its server is gone, the panel doesn't show what it last saw, and names a command", async () => {
    const stopped = 'Your nodes have stopped. dsc chaos restart brings them back.';
    cluster.begin([{ type: 'cluster', at: Date.now(), cluster: null, stopped }]);
    const own = await serveBook(book.folder, 0, cluster);
    const { page } = await visit(book.browser, `${own.url}/${PLAIN_PAGE}`);
    await toggle(page).click();
    await page.getByText('npx dsc chaos restart').waitFor();
    await own.close();
    await page.getByText("This page can't see your nodes").waitFor();
    await page.getByText('run npx dsc book').waitFor();
    await page.context().close();
  });

  test("after its server has come back, an old run isn't news", async () => {
    cluster.begin(madeUpEvents('raft', Date.now()));
    const first = await serveBook(book.folder, 0, cluster);
    const { page } = await visit(book.browser, `${first.url}/${PLAIN_PAGE}`);
    await page.getByText('Session 10 ·').waitFor();
    await first.close();
    await page.getByText("This page can't see your nodes").waitFor();
    // Its check failed after the page had opened, but a while before the page reconnects.
    const later = Date.now() + 60_000;
    cluster.begin(madeUpEvents('raft', later - 30_000));
    vi.useFakeTimers({ toFake: ['Date'], now: later, shouldAdvanceTime: true });
    onTestFinished(() => void vi.useRealTimers());
    const { port, pathname } = new URL(first.url);
    const second = await serveBook(book.folder, Number(port), cluster, undefined, pathname.slice(1));
    onTestFinished(() => second.close());
    await page.getByText('Session 10 ·').waitFor();
    cluster.emit({ type: 'note', at: Date.now(), kind: 'note', text: 'The end' });
    const news = page.locator('.ui-news:not(:empty)');
    expect(await news.textContent()).toBe('The end.');
    await page.context().close();
  });

  test("a book opened as a file has no panel, and doesn't request one", async () => {
    const context = await book.browser.newContext();
    const page = await context.newPage();
    const asked: string[] = [];
    page.on('request', (request) => asked.push(request.url()));
    await page.goto(`file://${join(book.folder, CHAPTER)}`);
    expect(await page.locator('#ui-toggle').count()).toBe(0);
    expect(asked.filter((url) => url.includes('panel/'))).toEqual([]);
    await context.close();
  });
});
