/** Measures the clusters that run in the book's pages: how much a page gains, and how quick they are in Chromium. */
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { simulatorForPages, solutionForPages } from '../src/book/clusters/page-scripts.ts';
import { clusterBytes, MAX_CLUSTER_BYTES } from '../test/support/cluster-bytes.ts';
import { readSetup, type WithSimulator } from '../test/support/page-cluster.ts';
import { type RenderedBook, renderBook } from '../test/support/rendered-book.ts';
import { median } from './median.ts';
import { type Figure, figures, seconds, withLimit } from './table.ts';

const LANDING_PAGE = 'index.html';
const VISITS = 9;

/** Where the reader goes back from, virtual ms. */
const MINUTE_FIVE = 300_000;
const HOUR = 3_600_000;

/** @returns the lines of the report */
export async function measureClusters(): Promise<string[]> {
  const book = await renderBook();
  try {
    const bytes = [...(await clusterBytes(book)).values()];
    const most = withLimit(Math.max(...bytes), kilobytes, { atMost: MAX_CLUSTER_BYTES });
    return figures([
      ['the most that a page gains with its clusters, gzip', most],
      ...(await measureVisits(book)),
      ...(await measureLongRun(book)),
    ]);
  } finally {
    await book.close();
  }
}

function kilobytes(bytes: number): string {
  return `${(bytes / 1_000).toFixed(1)} kB`;
}

/** How long visitors of the landing page wait for its cluster, and for the election that it begins with. */
async function measureVisits({ browser, folder }: RenderedBook): Promise<Figure[]> {
  const visits: { shown: number; led: number }[] = [];
  for (let visit = 0; visit < VISITS; visit++) {
    const page = await browser.newPage();
    await page.goto(`file://${join(folder, LANDING_PAGE)}`);
    const since = async (selector: string) => {
      await page.waitForSelector(selector);
      return page.evaluate(() => performance.now());
    };
    visits.push({
      shown: await since('.cluster-live:not([inert])'),
      led: await since('.cluster-ring .leader'),
    });
    await page.close();
  }
  const time = (which: 'shown' | 'led') => seconds(median(visits.map((visit) => visit[which])));
  return [
    ['landing page opened to its cluster running', time('shown')],
    ['landing page opened to the first leader, elected in slow motion', time('led')],
  ];
}

/** A cluster that runs for a virtual hour, without a figure. */
async function measureLongRun({ browser }: RenderedBook): Promise<Figure[]> {
  const page = await browser.newPage();
  const [simulator, program] = [await simulatorForPages(), await solutionForPages(9)];
  await page.addScriptTag({ content: `window.simulator = ${simulator}; window.program = ${program};` });
  const { plan } = await readSetup('old-leader');
  await page.evaluate((plan) => {
    const { simulator, program } = window as WithSimulator;
    (window as WithSimulator).run = new simulator.ClusterRun(program, plan, []);
  }, plan);
  /** @returns how long it takes to get there, ms */
  const goTo = (moment: number) =>
    page.evaluate(async (moment) => {
      const began = performance.now();
      await (window as WithSimulator).run.goTo(moment);
      return performance.now() - began;
    }, moment);
  await goTo(0);
  const before = await heapBytes(page);
  const forward = await goTo(MINUTE_FIVE);
  const back = await goTo(MINUTE_FIVE - 1_000);
  await goTo(HOUR);
  const gained = (await heapBytes(page)) - before;
  return [
    ['virtual seconds in a second, three Raft nodes', (MINUTE_FIVE / forward).toFixed(0)],
    ['rewinding by one second, after five minutes', seconds(back)],
    ['memory that a virtual hour takes', `${(gained / 2 ** 20).toFixed(1)} MiB`],
  ];
}

/** The memory that the page's objects take, without garbage. */
async function heapBytes(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page);
  await session.send('HeapProfiler.collectGarbage');
  const { usedSize } = await session.send('Runtime.getHeapUsage');
  await session.detach();
  return usedSize;
}
