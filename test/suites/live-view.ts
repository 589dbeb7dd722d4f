import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { WorkspaceBackend } from '../../src/book/server/panel-backend.ts';
import { serveBook } from '../../src/book/server/serve.ts';
import type { RuntimeName } from '../../src/stack/runtime.ts';
import { launchChromium } from '../support/chromium.ts';
import { dsc, json } from '../support/dsc.ts';
import { visit } from '../support/live-page.ts';
import type { StatusOutput } from '../support/outputs.ts';
import { builtBook } from '../support/rendered-book.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

/** For each system, a session, a request, and what the panel shows afterward. */
const SYSTEMS = [
  {
    session: 1,
    asks: [['node1', 'POST', '/send', '-d', '{"to":"node2","type":"echo","data":"hello"}']],
    title: 'Messages handled',
    shows: /node2[^n]*1/,
  },
  {
    session: 2,
    asks: [['broker', 'POST', '/task', '-d', '{"id":"seen","data":{"op":"echo"}}']],
    title: 'Tasks',
    shows: /completed[1-9].*seen/s,
  },
  {
    session: 3,
    asks: [['node1', 'PUT', '/key', 'value=WWWWWWWWWWWWWWWWWWWWWWWW']],
    title: 'The ring',
    shows: /node1cp3\d+%1key=W/,
  },
  {
    session: 5,
    asks: [['node1', 'PUT', '/key', '-d', '{"value":1}']],
    title: 'The replicas',
    shows: /leader.*up to date/s,
  },
  { session: 7, asks: [], title: 'Rooms', shows: /general.*1alice/ },
  {
    session: 10,
    asks: [['node1', 'PUT', '/kv/key', '-d', '{"value":1}']],
    title: 'Terms, votes, and logs',
    shows: /\d+node\d[2-9]\/[2-9].*key=1term \d.*entry 2/,
  },
] as const;

/** Alice sends a message in a room, and stays. */
async function sayHello(workspace: string): Promise<void> {
  const { nodes } = json<StatusOutput>(await dsc(['status', '--json'], workspace));
  const socket = new WebSocket(`${nodes[0]!.url.replace('http', 'ws')}/ws?userId=alice`);
  onTestFinished(() => socket.close());
  await new Promise((resolve) => socket.addEventListener('open', resolve));
  socket.send(JSON.stringify({ type: 'join', roomId: 'general' }));
  socket.send(JSON.stringify({ type: 'message', roomId: 'general', content: 'hello', clientMessageId: '1' }));
}

const LAPTOP = { width: 1366, height: 768 };

/** Where each visible button for a fault is. */
function buttonPlaces(page: Page): Promise<string[]> {
  return page
    .locator('#live-panel :is(.ui-controls, .ui-nodes) button:visible')
    .evaluateAll((buttons) => buttons.map((button) => JSON.stringify(button.getBoundingClientRect())));
}

function labelsOutsideCircles(page: Page): Promise<string[]> {
  // The drawing is replaced all the time, so this finds and measures the labels in one step.
  return page.evaluate(`[...document.querySelectorAll('#live-panel .node text')]
    .filter((label) => label.getBBox().width > label.parentNode.firstChild.getBBox().width)
    .map((label) => label.textContent)`);
}

type Session = (typeof SYSTEMS)[number]['session'];

/** One session for each kind of view. */
export const SESSIONS = SYSTEMS.map(({ session }) => session);

/** Tests the book's panel in Chromium, beside our solution on real nodes. */
export function liveView(session: Session, lang: 'ts' | 'py', runtime: RuntimeName): void {
  const { asks, title, shows } = SYSTEMS.find((system) => system.session === session)!;
  test(`session ${session} in ${lang} on ${runtime}: the panel fits a laptop, and shows the nodes at work and in trouble`, async () => {
    const workspace = await temporaryFolder();
    const start = `start ${session} --solution --lang ${lang} --runtime ${runtime} --yes`;
    expect(await dsc(start.split(' '), workspace)).toMatchObject({ exitCode: 0 });
    const browser = await launchChromium();
    onTestFinished(() => browser.close());
    const cluster = new WorkspaceBackend(workspace);
    const server = await serveBook(await builtBook(), 0, cluster);
    try {
      const { page, complaints } = await visit(browser, `${server.url}/introduction.html`, {
        viewport: LAPTOP,
      });
      await page.getByRole('heading', { name: title }).waitFor();
      if (session === 7) await sayHello(workspace);
      for (const words of asks)
        await expect
          .poll(async () => (await dsc(['call', ...words], workspace)).stdout)
          .not.toMatch(/no_leader/);
      const heading = page.getByRole('heading', { name: title });
      const view = page.locator('#live-panel section', { has: heading });
      await expect.poll(() => view.textContent()).toMatch(shows);
      const table = (await view.getByRole('table').boundingBox())!;
      expect(table.y + table.height, 'the table is on the first screen').toBeLessThanOrEqual(LAPTOP.height);
      expect(await labelsOutsideCircles(page)).toEqual([]);
      const places = await buttonPlaces(page);
      expect(new Set(places).size, 'no button covers another').toBe(places.length);
      const last = page.locator('.ui-node').last();
      await last.getByRole('button', { name: /^Isolate/ }).click();
      await page.getByRole('list', { name: 'Faults in force' }).getByText('isolated').waitFor();
      expect(places).toEqual(expect.arrayContaining(await buttonPlaces(page)));
      await last.getByRole('button', { name: /^Kill/ }).click();
      await expect.poll(() => last.textContent()).toContain('dead');
      expect(places).toEqual(expect.arrayContaining(await buttonPlaces(page)));
      await last.getByRole('button', { name: /^Restart/ }).click();
      await expect.poll(() => last.textContent()).toContain('running');
      expect(complaints).toEqual([]);
      await page.unrouteAll({ behavior: 'ignoreErrors' });
      await page.context().close();
    } finally {
      await server.close();
      await cluster.end();
      await dsc(['stop'], workspace);
    }
  });
}
