import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { serveBook } from '../../../src/book/server/serve.ts';
import { UserError } from '../../../src/machine/user-error.ts';
import type { RunEvent } from '../../../src/observe/model/events.ts';
import { visit } from '../../support/live-page.ts';
import { MadeUpCluster } from '../../support/made-up-cluster.ts';
import { madeUpEvents, madeUpFault, type SystemKind } from '../../support/made-up-events.ts';
import { BROKEN, madeUpResult } from '../../support/outcomes.ts';
import { type RenderedBook, renderBook } from '../../support/rendered-book.ts';

const CHAPTER = 'fundamentals/02-message-passing.html';
const CHECK = {
  id: 'echo',
  property: 'A node echoes',
  chapter: 'fundamentals/02-message-passing.md',
  hints: ['Who replies?', 'Look at the reply.'],
};

let book: RenderedBook;

beforeAll(async () => {
  book = await renderBook();
});

afterAll(() => book?.close());

/** The events of a cluster whose nodes all run. */
const healthy = (kind: SystemKind) => madeUpEvents(kind, Date.now()).slice(0, 2);

/** Opens the chapter beside such a cluster. */
async function readBeside() {
  const cluster = new MadeUpCluster();
  cluster.begin(healthy('messages'));
  const server = await serveBook(book.folder, 0, cluster);
  const { page } = await visit(book.browser, `${server.url}/${CHAPTER}`);
  onTestFinished(async () => {
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    await page.context().close();
    await server.close();
  });
  await page.getByText('3 of 3 nodes running').waitFor();
  const setFaults = (...nodes: string[]) => {
    const faults = nodes.map((node) => madeUpFault({ kind: 'isolate', node }, Date.now()));
    cluster.emit({ type: 'faults', at: Date.now(), faults });
  };
  return { page, cluster, setFaults, url: server.url };
}

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

describe("what's shown lasts as long as what it's about", () => {
  test('in a prediction, even while the panel is closed', async () => {
    const { page, cluster, setFaults } = await readBeside();
    const box = page.locator('aside.predict');
    const predict = vi.spyOn(cluster, 'predict');
    predict.mockRejectedValueOnce(new UserError('This needs other nodes.', { code: 'other-session' }));
    await press(page, 'Predict it here');
    await box.getByRole('alert').waitFor();
    setFaults('node3');
    await box.getByRole('alert').waitFor({ state: 'detached' });

    await press(page, 'Predict it here');
    await box.getByText('Still in force: node3 isolated.').waitFor();
    await box.getByLabel('node2').check();
    setFaults();
    await box.getByText('Still in force').waitFor({ state: 'detached' });
    await press(page, 'Ask again');
    await press(page, 'Break it, and measure');
    await box.getByText('You were right about 1 of 1').waitFor();

    await press(page, 'Again');
    await press(page, 'Close the live panel');
    await box.getByLabel('node1').check();
    predict.mockReturnValueOnce(new Promise(() => {}));
    await press(page, 'Break it, and measure');
    await box.getByText('The fault is active').waitFor();
    cluster.begin(healthy('queue'));
    await box.scrollIntoViewIfNeeded();
    await box.getByRole('button', { name: 'Predict it here' }).waitFor();
    expect(await box.innerText()).not.toMatch(/Who leads|fault is active/);
  });

  test('in the panel, which also says that it waits', async () => {
    const { page, cluster, setFaults } = await readBeside();
    const response = Promise.withResolvers<string>();
    const act = vi.spyOn(cluster, 'act').mockReturnValueOnce(response.promise);
    await press(page, 'Heal');
    await page.getByText('3 of 3 nodes running · heal ...').waitFor();
    await expect.poll(() => act.mock.calls).toHaveLength(1);
    response.reject(new UserError('A prediction is using your nodes.', { code: 'workspace-busy' }));
    const refusal = page.locator('#live-panel').getByRole('alert');
    await refusal.waitFor();
    setFaults('node3');
    await page.locator('.ui-in-force').getByText('node3 isolated').waitFor();
    expect(await refusal.count()).toBe(1);
    cluster.emit({ type: 'note', kind: 'note', at: Date.now(), text: 'Your nodes are free again' });
    await refusal.waitFor({ state: 'detached' });

    const tell = (event: RunEvent['event']) =>
      cluster.emit({ type: 'verify', at: Date.now(), run: '', event });
    tell({ type: 'pending', session: 1 });
    tell({ type: 'finished', result: madeUpResult([CHECK], { [CHECK.id]: BROKEN }) });
    tell({ type: 'search', isRunning: true });
    await page.getByText('Looking for a cluster that your function breaks').waitFor();
    tell({ type: 'search', isRunning: false });
    await page.getByText('Looking for a cluster').waitFor({ state: 'detached' });
  });
});

test('a mistyped address gives the way back', async () => {
  const { page, url } = await readBeside();
  await page.goto(`${url}/fundamentals/no/such-page.html`);
  await page.getByRole('heading', { name: 'Page not found' }).waitFor();
  const inContents = page.locator('#mdbook-sidebar a', { hasText: 'Message Passing' });
  expect(await inContents.evaluate((link: HTMLAnchorElement) => link.href)).toBe(`${url}/${CHAPTER}`);
  await page.getByRole('link', { name: 'start at the beginning' }).click();
  await page.waitForURL(`${url}/`);
});
