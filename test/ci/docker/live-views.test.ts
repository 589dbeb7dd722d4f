import { cp, mkdtemp, realpath, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { bookSource, buildBook } from '../../../src/book/mdbook/mdbook.ts';
import { WorkspaceBackend } from '../../../src/book/server/panel-backend.ts';
import { serveBook } from '../../../src/book/server/serve.ts';
import { writeSolution } from '../../../src/course/derive/write-solution.ts';
import { launchChromium } from '../../support/chromium.ts';
import { dsc, json } from '../../support/dsc.ts';
import { visit } from '../../support/live-page.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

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
    asks: [['node1', 'PUT', '/key', '-d', '{"value":1}']],
    title: 'The ring',
    shows: /node1\d+%\d+/,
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
    shows: /leader\d+node\d[2-9]\/[2-9]/,
  },
] as const;

/** Alice sends a message in a room, and stays. */
async function sayHello(workspace: string): Promise<void> {
  const { nodes } = json(await dsc(['status', '--json'], workspace));
  const socket = new WebSocket(`${nodes[0].url.replace('http', 'ws')}/ws?userId=alice`);
  onTestFinished(() => socket.close());
  await new Promise((resolve) => socket.addEventListener('open', resolve));
  socket.send(JSON.stringify({ type: 'join', roomId: 'general' }));
  socket.send(JSON.stringify({ type: 'message', roomId: 'general', content: 'hello', clientMessageId: '1' }));
}

const LANGUAGES = [
  ['ts', 'typescript'],
  ['py', 'python'],
] as const;

/**
 * Every system, in both languages, as local processes. The panel shows the same for containers, so two
 * systems are enough there.
 */
const ON_PROCESSES = SYSTEMS.flatMap((system) => LANGUAGES.map((language) => ({ system, language })));
const IN_CONTAINERS = ON_PROCESSES.filter(
  ({ system: { session }, language: [lang] }) => session === (lang === 'py' ? 2 : 10),
);
const RUNTIMES = [
  { runtime: 'process', views: ON_PROCESSES },
  { runtime: 'docker', views: IN_CONTAINERS },
];

let book = '';
let browser: Browser;

beforeAll(async () => {
  book = await realpath(await mkdtemp(join(tmpdir(), 'dsc-book-')));
  await buildBook({ source: bookSource(), target: book, report: () => {}, complain: console.error });
  browser = await launchChromium();
});

afterAll(async () => {
  await browser?.close();
  await rm(book, { recursive: true, force: true });
});

describe.each(RUNTIMES)('on $runtime', ({ runtime, views }) => {
  for (const {
    system,
    language: [lang, language],
  } of views) {
    const { session, asks, title, shows } = system;
    test(`session ${session} in ${lang}: the panel shows it at work, and a node's death`, async () => {
      const folder = await temporaryFolder();
      const workspace = join(folder, 'course');
      const start = [
        'start',
        `session-${session}`,
        '--lang',
        lang,
        '--runtime',
        runtime,
        '--yes',
        '--dir',
        workspace,
      ];
      await dsc(start, folder);
      await writeSolution(join(folder, 'solution'), session);
      await cp(join(folder, 'solution', language), join(workspace, language), { recursive: true });
      expect((await dsc(start, folder)).stderr).not.toContain('✖');
      const cluster = new WorkspaceBackend(workspace);
      const server = await serveBook(book, 0, cluster);
      try {
        const { page, complaints } = await visit(browser, `${server.url}/introduction.html`);
        await page.getByRole('heading', { name: title }).waitFor();
        if (session === 7) await sayHello(workspace);
        for (const words of asks)
          await expect
            .poll(async () => (await dsc(['call', ...words], workspace)).stdout)
            .not.toMatch(/no_leader/);
        const heading = page.getByRole('heading', { name: title });
        const view = page.locator('#live-panel section', { has: heading });
        await expect.poll(() => view.textContent()).toMatch(shows);
        const last = page.locator('.ui-node').last();
        await last.getByRole('button', { name: /^Kill/ }).click();
        await expect.poll(() => last.textContent()).toContain('dead');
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
});
