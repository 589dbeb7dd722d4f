/** Measures how much the panel slows down a five-node Raft cluster, and whether it keeps up during random faults. */
import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtemp, realpath, rm } from 'node:fs/promises';
import { Agent, request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { Browser, CDPSession, Page } from 'playwright-core';
import { buildMissingBook } from '../src/book/mdbook/mdbook.ts';
import { findServer } from '../src/book/server/served-book.ts';
import { writeSolution } from '../src/course/derive/write-solution.ts';
import { codeVariable, portVariable } from '../src/course/workspace/compose-folder.ts';
import { updateProgress } from '../src/course/workspace/progress.ts';
import { createWorkspace, stateFolder } from '../src/course/workspace/workspace.ts';
import { packagePath } from '../src/machine/package-root.ts';
import { until } from '../src/machine/wait.ts';
import type { ClusterEvent } from '../src/observe/model/events.ts';
import { randomFaults } from '../src/session/faults/random-faults.ts';
import { readProcessRecords } from '../src/stack/process/records.ts';
import { ProcessRuntime } from '../src/stack/process/runtime.ts';
import { seededRandom } from '../src/stack/proxy/random.ts';
import { Stack } from '../src/stack/stack.ts';
import { launchChromium } from '../test/support/chromium.ts';
import { count } from './count.ts';
import { cpuMs } from './cpu.ts';
import { median } from './median.ts';
import { type Figure, figures, seconds, withLimit } from './table.ts';

const DSC = packagePath('bin/dsc.js');
const NODES = ['node1', 'node2', 'node3', 'node4', 'node5'];
const CHAPTER = 'consensus/15-consensus-system.html';
/** How long to inject random faults, s. */
const CHAOS_S = Number(process.env.DSC_BENCH_CHAOS_S ?? 30);
/** How many times to compare a period with the panel to one without it, and the length of each period, s. */
const PAIRS = Number(process.env.DSC_BENCH_PAIRS ?? 2);
const STRETCH_S = 8;
const CLIENTS = 4;
/** The minimum time between a client's requests in a cluster under normal load, ms. */
const EVERY_MS = 20;
const RESPONSE_WITHIN_MS = 2_000;
const SEED = 42;

/** @returns the lines of the report */
export async function measureLive(): Promise<string[]> {
  // Otherwise, `dsc book` would build it during the measurements.
  await buildMissingBook(new AbortController().signal, console.error);
  const folder = await realpath(await mkdtemp(join(tmpdir(), 'dsc-bench-live-')));
  const workspace = await createWorkspace(join(folder, 'course'), ['typescript']);
  const stack = await fiveNodes(workspace);
  let book: ChildProcess | undefined;
  let browser: Browser | undefined;
  try {
    await stack.run(stack.services, {}, { fresh: true });
    book = spawn(process.execPath, [DSC, 'book', '--no-open'], { cwd: workspace, stdio: 'ignore' });
    const url = await until(async () => (await findServer(workspace))?.url, {
      withinMs: 20_000,
      what: 'the book to be served',
    });
    browser = await launchChromium();
    const address = `${url}/${CHAPTER}`;
    const [pressed, atWork] = [
      await compare(stack, workspace, browser, address, 0),
      await compare(stack, workspace, browser, address, EVERY_MS),
    ];
    return [
      "The browser and the book's server share the cores with the nodes. Under full load, every core is busy, so they take CPU time away from the nodes.",
      '',
      ...figures([...pressed, ...atWork, ...(await underChaos(stack, browser, address))]),
    ];
  } finally {
    await browser?.close();
    book?.kill('SIGINT');
    await stack.remove();
    await rm(folder, { recursive: true, force: true });
  }
}

async function fiveNodes(workspace: string): Promise<Stack> {
  await writeSolution(workspace, 10);
  await updateProgress(workspace, (progress) => {
    progress.session = 10;
  });
  const variables: Record<string, string> = {
    COMPOSE_PROJECT_NAME: 'dsc-bench-live',
    COMPOSE_PROFILES: 'five',
    MORE_PEERS: ',node4=http://node4:9000,node5=http://node5:9000',
  };
  for (const name of NODES) {
    variables[codeVariable(name)] = join(workspace, 'typescript');
    variables[portVariable(name)] = '0';
  }
  const home = stateFolder(workspace);
  return Stack.create({
    home,
    composeFile: packagePath('compose/04-consensus/docker-compose.yml'),
    variables,
    runtime: () => new ProcessRuntime(home),
    report: () => {},
  });
}

/** Sends writes nonstop. @returns how many succeeded */
async function load(stack: Stack, forMs: number, everyMs: number): Promise<number> {
  const agent = new Agent({ keepAlive: true });
  const deadline = performance.now() + forMs;
  let writes = 0;
  const client = async (number: number) => {
    for (let turn = 0; performance.now() < deadline; turn++) {
      const began = performance.now();
      const url = `${stack.url(NODES[(number + turn) % NODES.length]!)}/kv/key${number}`;
      const status = await put(url, agent);
      if (status === 200) writes++;
      else await pause(50);
      await pause(Math.max(0, everyMs - (performance.now() - began)));
    }
  };
  await Promise.all(Array.from({ length: CLIENTS }, (_, number) => client(number)));
  agent.destroy();
  return writes;
}

function put(url: string, agent: Agent): Promise<number | undefined> {
  return new Promise((resolve) => {
    const outgoing = request(url, { method: 'PUT', agent, timeout: RESPONSE_WITHIN_MS }, (response) => {
      response
        .resume()
        .on('end', () => resolve(response.statusCode))
        .on('error', () => resolve(undefined));
    });
    outgoing.on('timeout', () => outgoing.destroy());
    outgoing.on('error', () => resolve(undefined));
    outgoing.end('{"value":1}');
  });
}

/** Runs the same load alternately with and without the panel. */
async function compare(
  stack: Stack,
  workspace: string,
  browser: Browser,
  address: string,
  everyMs: number,
): Promise<Figure[]> {
  await load(stack, 3_000, everyMs);
  const stretch = async (watched: boolean) => {
    const page = watched ? await open(browser, address) : undefined;
    const cpuBefore = await clusterCpuMs(workspace);
    const writes = await load(stack, STRETCH_S * 1_000, everyMs);
    const cpuOfAWrite = ((await clusterCpuMs(workspace)) - cpuBefore) / writes;
    await page?.context().close();
    // The server observes the nodes for another 10 s, in case the reader is only switching to another page.
    if (watched) await pause(11_000);
    return { writes, cpuOfAWrite };
  };
  const pairs: { writes: number; cpu: number; rate: number }[] = [];
  for (let round = 0; round < PAIRS; round++) {
    const first = await stretch(round % 2 === 1);
    const second = await stretch(round % 2 === 0);
    const [alone, seen] = round % 2 === 0 ? [first, second] : [second, first];
    const cpu = seen.cpuOfAWrite / alone.cpuOfAWrite;
    pairs.push({ writes: seen.writes / alone.writes, cpu, rate: alone.writes / STRETCH_S });
  }
  const writes = median(pairs.map((pair) => pair.writes));
  const cpu = median(pairs.map((pair) => pair.cpu));
  const share = (value: number) => `${(value * 100).toFixed(1)}%`;
  const how = everyMs === 0 ? 'under full load' : 'under normal load';
  const rate = median(pairs.map((pair) => pair.rate)).toFixed(0);
  return [
    [`five-node Raft ${how}: writes a second`, rate],
    ['how much of that is left with the panel open', withLimit(writes, share, { atLeast: 0.95 })],
    ['CPU time for a write with the panel, compared to without', withLimit(cpu, share, { atMost: 1.05 })],
  ];
}

/** The CPU time of the nodes and the proxy so far, ms. */
async function clusterCpuMs(workspace: string): Promise<number> {
  const times = (await readProcessRecords(stateFolder(workspace))).map(({ pid }) => cpuMs(pid));
  return (await Promise.all(times)).reduce((sum, ms) => sum + ms, 0);
}

/** The window of a page from `open`. */
type Watched = typeof window & { seen: Record<'worstMs' | 'told' | 'late' | 'dropped', number> };

/** Opens a page with the panel, and measures how old each message is when the page gets it. */
async function open(browser: Browser, address: string): Promise<Page> {
  const context = await browser.newContext({ viewport: { width: 1600, height: 1000 } });
  const page = await context.newPage();
  await page.addInitScript(() => {
    const seen = { worstMs: 0, told: 0, late: 0, dropped: 0, last: Number.POSITIVE_INFINITY };
    (window as Watched).seen = seen;
    window.EventSource = class extends EventSource {
      constructor(url: string | URL) {
        super(url);
        this.addEventListener('message', ({ data }) => {
          const { events, dropped } = JSON.parse(data) as { events: ClusterEvent[]; dropped: number };
          const messages = events.filter((event) => event.type === 'message');
          // Leaves out messages from before the page was opened.
          const fresh = messages.filter(({ seq }) => seq > seen.last);
          for (const { at } of fresh) {
            const ageMs = Date.now() - at;
            seen.worstMs = Math.max(seen.worstMs, ageMs);
            seen.told++;
            if (ageMs > 1_000) seen.late++;
          }
          const newest = Math.max(...messages.map(({ seq }) => seq));
          if (messages.length > 0) seen.last = Math.max(newest, Number.isFinite(seen.last) ? seen.last : 0);
          seen.dropped += dropped;
        });
      }
    };
  });
  await page.goto(address);
  await page.locator('#live-panel .ui-node').first().waitFor();
  return page;
}

async function underChaos(stack: Stack, browser: Browser, address: string): Promise<Figure[]> {
  const page = await open(browser, address);
  const devtools = await page.context().newCDPSession(page);
  const over = new AbortController();
  const heap: number[] = [];
  const watchHeap = async () => {
    while (!over.signal.aborted) {
      await pause(10_000, undefined, { signal: over.signal }).catch(() => {});
      heap.push(await heapOf(devtools));
    }
  };
  const chaos = randomFaults(stack, seededRandom(SEED), CHAOS_S * 1_000, () => {}, over.signal);
  const watched = watchHeap();
  const writes = await load(stack, CHAOS_S * 1_000, EVERY_MS);
  await chaos;
  over.abort();
  await watched;
  const { worstMs, told, late, dropped } = await page.evaluate(() => (window as Watched).seen);
  await page.context().close();
  const third = Math.ceil(heap.length / 3);
  const [early, recent] = [median(heap.slice(0, third)), median(heap.slice(-third))];
  const mib = (bytes: number) => `${(bytes / 2 ** 20).toFixed(1)} MiB`;
  return [
    [`under ${CHAOS_S} s of random faults, seed ${SEED}: writes`, count(writes)],
    ['messages that reached the panel', count(told)],
    ['of those, older than a second', withLimit(late, count, { atMost: 0 })],
    ['the oldest one', withLimit(worstMs, seconds, { atMost: 1_000 })],
    ['events that were dropped', count(dropped)],
    ["the panel's memory in the first third of that time", mib(early)],
    ["in the last third, when it shouldn't have grown", withLimit(recent, mib, { atMost: early })],
    ['at its peak', mib(Math.max(...heap))],
  ];
}

async function heapOf(devtools: CDPSession): Promise<number> {
  await devtools.send('HeapProfiler.collectGarbage');
  const { usedSize } = await devtools.send('Runtime.getHeapUsage');
  return usedSize;
}
