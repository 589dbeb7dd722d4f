import { expect, onTestFinished, test } from 'vitest';
import { serveBook } from '../../../src/book/server/serve.ts';
import { loadIncident } from '../../../src/course/incidents/incidents.ts';
import { expectKeysStay } from '../../suites/readers-keys.ts';
import { BROWSERS, openTab } from '../../support/browsers.ts';
import { MadeUpCluster } from '../../support/made-up-cluster.ts';
import { madeUpEvents } from '../../support/made-up-events.ts';
import { builtBook } from '../../support/rendered-book.ts';
import { serveSite } from '../../support/site.ts';

test.for(BROWSERS)("in %s, a figure's nodes replace a leader that the reader kills", async (browser) => {
  const site = await serveSite();
  onTestFinished(site.close);
  const tab = await openTab(browser);
  onTestFinished(async () => void (await tab.close()));
  const leadersTerm = async () => {
    const text = await tab.evaluate<string>("document.querySelector('.cluster-nodes')?.innerText ?? ''");
    return Number(/leader · term (\d+)/.exec(text)?.[1]);
  };
  await tab.goTo(site.url);
  await expect.poll(leadersTerm).toBe(1);
  await tab.click("//button[contains(., 'Kill the leader')]");
  await expect.poll(leadersTerm).toBeGreaterThan(1);
});

test.for(BROWSERS)(
  "in %s, an incident is judged, and the reader's steps survive a reload",
  async (browser) => {
    const site = await serveSite();
    onTestFinished(site.close);
    const tab = await openTab(browser);
    onTestFinished(async () => void (await tab.close()));
    const part = (selector: string) => `document.querySelector('#cluster-session-7 ${selector}')`;
    const verdict = () => tab.evaluate<string>(`${part('.cluster-verdict')}?.innerText ?? ''`);
    const address = `${site.url}reference/on-call.html#cluster-session-7`;
    await tab.goTo(address);
    await expect.poll(verdict).toBe('Not reproduced yet.');
    const { scenario } = await loadIncident('session-7');
    await tab.evaluate(`${part('textarea')}.value = ${JSON.stringify([...scenario, 'wait 3s'].join('\n'))}`);
    await tab.click("//figure[@id='cluster-session-7']//button[.='Do it']");
    await expect.poll(verdict).toContain('✔ Reproduced');
    await tab.goTo(site.url);
    await tab.goTo(address);
    await expect.poll(verdict).toContain('✔ Reproduced');
  },
);

test.for(BROWSERS)('in %s, the panel shows the nodes, and injects a fault', async (browser) => {
  const cluster = new MadeUpCluster();
  cluster.begin(madeUpEvents('raft', Date.now()));
  const server = await serveBook(await builtBook(), 0, cluster);
  onTestFinished(() => server.close());
  const tab = await openTab(browser);
  onTestFinished(async () => void (await tab.close()));
  const panelText = () => tab.evaluate<string>("document.querySelector('#live-panel')?.innerText ?? ''");
  await tab.goTo(`${server.url}/promises/consensus.html`);
  await expect.poll(panelText).toContain('Your nodes, live');
  await tab.evaluate("document.querySelector('#ui-toggle[aria-expanded=false]')?.click()");
  await expect.poll(panelText).toContain('Terms, votes, and logs');
  await tab.click("//button[@aria-label='Kill node2']");
  await expect.poll(panelText).toContain('node2 was killed');
});

test.for(BROWSERS)("in %s, a reader's keys stay where they're typed", expectKeysStay);
