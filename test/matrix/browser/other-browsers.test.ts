import { expect, onTestFinished, test } from 'vitest';
import { BROWSERS, openTab } from '../../support/browsers.ts';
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
