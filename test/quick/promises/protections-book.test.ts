/**
 * SECURITY.md, "What dsc protects" and "What it doesn't protect": the book's server and its secret.
 * unit/book/server/forwarding.test.ts has the origins of a codespace, and a second book that can't get the fixed port.
 */
import { once } from 'node:events';
import { rm } from 'node:fs/promises';
import { createServer, type IncomingMessage, request } from 'node:http';
import { join } from 'node:path';
import open from 'open';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { renderedBook } from '../../../src/book/mdbook/mdbook.ts';
import { PlainBook } from '../../../src/book/server/plain-book.ts';
import { serveBook } from '../../../src/book/server/serve.ts';
import { findServer, recordServer } from '../../../src/book/server/served-book.ts';
import { atUsualAddress } from '../../../src/book/server/usual-address.ts';
import { run as runBook } from '../../../src/cli/commands/book.ts';
import { runLoop } from '../../../src/cli/loop/loop.ts';
import { listeningSockets } from '../../../src/machine/listening.ts';
import { isLinux, isWindows } from '../../../src/machine/system.ts';
import { Engine } from '../../../src/verify/engine.ts';
import { writeTree } from '../../support/course-fixture.ts';
import { courseIn } from '../../support/course-folder.ts';
import { MadeUpCluster } from '../../support/made-up-cluster.ts';
import { madeUpTerminal } from '../../support/made-up-terminal.ts';
import { filesWith } from '../../support/secrets.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

vi.mock('open');
vi.mock('../../../src/book/mdbook/mdbook.ts', () => ({ renderedBook: vi.fn() }));

const PAGES = ['/', '/a.html', '/a.css', '/look/plain.html', '/missing.html'];
const BUTTONS = ['/panel/act', '/panel/predict'];
const PANEL = [...BUTTONS, '/panel/events', '/panel/runs/one', '/panel/panel.js', '/panel/panel.css'];
const METHODS = ['GET', 'HEAD', 'POST', 'PUT', 'DELETE', 'OPTIONS'];

const inOtherCase = (text: string) =>
  text.replace(/[a-z]/gi, (letter) => (letter < 'a' ? letter.toLowerCase() : letter.toUpperCase()));

type Headers = Record<string, string>;

beforeEach(() => {
  for (const name of [
    'DSC_BOOK_URL',
    'DSC_BOOK_PORT',
    'CODESPACE_NAME',
    'CODESPACES',
    'REMOTE_CONTAINERS',
    'WSL_DISTRO_NAME',
  ])
    vi.stubEnv(name, undefined);
  onTestFinished(() => void vi.unstubAllEnvs());
});

/** Serves a small book, with a panel. @param home where its address is kept */
async function serve(home?: string) {
  const folder = await temporaryFolder();
  await writeTree(folder, {
    'book/a.html': '<html><head></head></html>',
    'book/a.css': '',
    'private.html': '',
    'private.ts': '',
  });
  const cluster = new MadeUpCluster();
  const { url, close } = await atUsualAddress(home ?? folder, undefined, (port, secret) =>
    serveBook(join(folder, 'book'), port, cluster, new PlainBook(), secret),
  );
  onTestFinished(close);
  const { port, pathname: root } = new URL(url);
  /** Sends what a button sends, to this exact path. */
  const send = async (method: string, path: string, more: Headers = {}) => {
    const headers = { 'content-type': 'application/json', ...more };
    const outgoing = request({ host: '127.0.0.1', port, method, path, headers, agent: false });
    outgoing.end(
      method === 'POST' ? JSON.stringify({ do: 'kill', args: ['node2'], measure: true }) : undefined,
    );
    const [response]: IncomingMessage[] = await once(outgoing, 'response');
    response!.destroy();
    return { status: response!.statusCode, headers: response!.headers };
  };
  /** The statuses of these paths below the secret, each with its own method. */
  const statuses = async (paths: string[], headers: Headers) => {
    const sending = paths.map((path) => send(BUTTONS.includes(path) ? 'POST' : 'GET', root + path, headers));
    return [...new Set((await Promise.all(sending)).map(({ status }) => status))];
  };
  return { url, port, root, secret: root.slice(1), cluster, send, statuses, close };
}

test.runIf(isLinux)('the book listens only on loopback', async () => {
  const { port } = await serve();
  const addresses = (await listeningSockets(process.pid))!.map(({ address }) => address);
  expect(addresses.filter((address) => address.endsWith(`:${port}`))).toEqual([`127.0.0.1:${port}`]);
});

describe('other users', () => {
  test('the secret is random, and too long to guess', async () => {
    const [one, other] = [await serve(), await serve()];
    expect(one.secret).toMatch(/^[\w-]{16}$/);
    expect(one.secret).not.toBe(other.secret);
  });

  test("without it, they can't read anything or press a button, with any method", async () => {
    const { send, statuses, secret, cluster } = await serve();
    // A wrong secret of the right length leaves a valid path behind it.
    const guesses = ['x'.repeat(16), `${secret.slice(0, -1)}~`, `~${secret.slice(1)}`, inOtherCase(secret)];
    const roots = [...guesses, secret.slice(0, -1), `${secret}x`, 'proof', 'proof/'.padEnd(16, 'x')];
    for (const root of ['', ...roots.map((each) => `/${each}`)]) {
      for (const path of [...PAGES, ...PANEL]) {
        const methods = root === `/${guesses[0]}` ? METHODS : [BUTTONS.includes(path) ? 'POST' : 'GET'];
        for (const method of methods) {
          const target = root + path;
          expect((await send(method, target)).status, `${method} ${target}`).toBe(403);
        }
      }
    }
    expect(cluster).toMatchObject({ acts: [], watching: 0 });
    expect(await statuses(BUTTONS, {})).toEqual([200]);
  });

  test("claiming to be the book's own page doesn't replace it", async () => {
    const { send, url, port } = await serve();
    const headers = { origin: `http://127.0.0.1:${port}`, 'sec-fetch-site': 'same-origin', referer: url };
    expect((await send('POST', `/${'x'.repeat(16)}/panel/act`, headers)).status).toBe(403);
  });

  test('no response gives it away, and no page passes it on to other sites', async () => {
    const { url, secret } = await serve();
    const { origin } = new URL(url);
    for (const address of [
      origin,
      `${origin}/guess`,
      `${origin}/proof`,
      `${origin}/proof?challenge=a`,
      `${url}/a.html`,
    ]) {
      const response = await fetch(address, { redirect: 'manual' });
      expect(JSON.stringify([...response.headers]) + (await response.text()), address).not.toContain(secret);
      expect(response.headers.get('referrer-policy')).toBe('same-origin');
    }
  });

  test("even with it, files outside the book's folder aren't served", async () => {
    const { statuses } = await serve();
    const paths = ['/..%2fprivate.html', '/..%2fprivate.ts', '/%2e%2e%2fprivate.html', '/..%5cprivate.html'];
    expect(await statuses(paths, {})).toEqual([404]);
  });

  describe.runIf(!isWindows)("it's only in private files, and not on the browser's command line", () => {
    async function course(): Promise<string> {
      const folder = await courseIn(await temporaryFolder(), '1');
      const umask = process.umask(0);
      onTestFinished(() => void process.umask(umask));
      vi.mocked(open).mockClear();
      return folder;
    }

    test('with dsc book, whether or not the book is already being served', async () => {
      const cwd = await course();
      const book = await temporaryFolder();
      await writeTree(book, { 'index.html': '' });
      vi.mocked(renderedBook).mockReturnValue(book);
      const terminal = madeUpTerminal(cwd);
      const serving = runBook({ open: true }, terminal.context);
      onTestFinished(async () => {
        terminal.interrupt();
        await serving;
      });
      await expect.poll(() => findServer(cwd)).toBeDefined();
      await runBook({ open: true }, madeUpTerminal(cwd).context);

      const page = join(cwd, '.dsc', 'open.html');
      expect(vi.mocked(open).mock.calls).toEqual([[page], [page]]);
      const secret = new URL((await findServer(cwd))!.url).pathname.slice(1);
      expect(await filesWith(secret, cwd)).toEqual({
        '.dsc/book-address.json': '600',
        '.dsc/book.json': '600',
        '.dsc/open.html': '600',
      });
    });

    test("with the loop's key for reading", async () => {
      const cwd = await course();
      const { url, secret } = await serve();
      await recordServer(cwd, { url, pid: process.pid });
      const engine = new Engine();
      vi.spyOn(engine, 'verify').mockImplementation(async (_plan, { signal }) => {
        if (!signal.aborted) await once(signal, 'abort');
        throw signal.reason;
      });
      const terminal = madeUpTerminal(cwd);
      const looping = runLoop({ check: [], watch: true, simulated: true }, terminal.context, engine);
      await expect.poll(terminal.written).toContain(' read');
      terminal.press('r');
      await expect.poll(() => vi.mocked(open).mock.calls).toHaveLength(1);
      terminal.interrupt();
      await looping;
      expect(open).toHaveBeenCalledWith(join(cwd, '.dsc', 'open.html'));
      expect(await filesWith(secret, cwd)).toEqual({ '.dsc/book.json': '600', '.dsc/open.html': '600' });
    });
  });

  test('deleting book-address.json gives a new secret, and the old one stops working', async () => {
    const home = await temporaryFolder();
    const first = await serve(home);
    await first.close();
    await rm(join(home, 'book-address.json'));
    const second = await serve(home);
    expect((await second.send('GET', `${first.root}/a.html`)).status).toBe(403);
  });

  test('if another program has taken the port, the secret is replaced for good, and never sent there', async () => {
    const home = await temporaryFolder();
    const first = await serve(home);
    await first.close();
    const seen: unknown[] = [];
    const stranger = createServer(({ url, headers }, response) => {
      seen.push({ url, headers });
      response.end();
    });
    onTestFinished(() => stranger.close().closeAllConnections());
    await once(stranger.listen(Number(first.port), '127.0.0.1'), 'listening');
    const second = await serve(home);
    expect(second.secret).not.toBe(first.secret);
    expect(JSON.stringify(seen)).not.toContain(first.secret);
    await second.close();
    stranger.close().closeAllConnections();
    expect((await serve(home)).url).toBe(second.url);
  });
});

describe('websites, even if they know the secret', () => {
  test("can't use the panel", async () => {
    const { statuses, cluster, port } = await serve();
    const own = `http://127.0.0.1:${port}`;
    const origins = [
      'https://evil.example',
      'null',
      '',
      'http://127.0.0.1:1',
      'http://127.0.0.1',
      `${own}0`,
      `${own}.evil.example`,
    ];
    const foreign: Headers[] = [
      ...origins.map((origin) => ({ origin })),
      { 'sec-fetch-site': 'cross-site' },
      { 'sec-fetch-site': 'same-site' },
      { origin: own, 'sec-fetch-site': 'cross-site' },
      { origin: 'https://evil.example', 'sec-fetch-site': 'same-origin' },
    ];
    for (const headers of foreign)
      expect(await statuses(PANEL, headers), JSON.stringify(headers)).toEqual([403]);
    // A form on another page can send these.
    for (const type of ['text/plain', 'text/plain; application/json', 'application/x-www-form-urlencoded'])
      expect(await statuses(BUTTONS, { 'content-type': type }), type).toEqual([415]);
    expect(cluster).toMatchObject({ acts: [], watching: 0 });
    expect(await statuses(BUTTONS, { origin: own, 'sec-fetch-site': 'same-origin' })).toEqual([200]);
  });

  test("can't read a response, or show it in a frame", async () => {
    const { send, root } = await serve();
    for (const path of ['', ...PAGES, ...PANEL]) {
      const { headers } = await send('GET', root + path, { origin: 'https://evil.example' });
      expect(headers, path).toMatchObject({
        'content-security-policy': "frame-ancestors 'self'",
        'x-content-type-options': 'nosniff',
        ...(PANEL.includes(path) && { 'cross-origin-resource-policy': 'same-origin' }),
      });
      expect(headers, path).not.toHaveProperty('access-control-allow-origin');
    }
  });

  test.for([
    'evil.example',
    'evil.example:80',
    'localhost.evil.example',
    'evil.localhost',
    'notlocalhost',
    '127.0.0.1.evil.example',
    '127a0b0c1',
    'localhost:80.evil.example',
  ])("can't reach the book as %s", async (host) => {
    const { statuses, send } = await serve();
    const asOwnPage = { host, origin: `http://${host}`, 'sec-fetch-site': 'same-origin' };
    for (const headers of [{ host }, asOwnPage, { host, 'x-forwarded-host': 'localhost' }])
      expect(await statuses([...PAGES, ...PANEL], headers)).toEqual([403]);
    expect((await send('GET', '/proof', { host })).status).toBe(403);
  });
});

test.for([
  ['DSC_BOOK_URL', { DSC_BOOK_URL: 'https://book.example' }, () => 'book.example'],
  [
    'a codespace',
    { CODESPACE_NAME: 'mine', GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN: 'example.dev' },
    (port: string) => `mine-${port}.example.dev`,
  ],
] as const)(
  'with %s, the book accepts one more host name, and still needs its secret',
  async ([, variables, hostFor]) => {
    for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
    const { statuses, send, port } = await serve();
    const host = hostFor(port);
    expect(await statuses(['/a.html', ...BUTTONS], { host, origin: `https://${host}` })).toEqual([200]);
    for (const other of ['evil.example', `evil.${host}`, `not${host}`, `${host}.evil.example`])
      expect(await statuses(['/a.html'], { host: other }), other).toEqual([403]);
    expect((await send('GET', `/${'x'.repeat(16)}/a.html`, { host })).status).toBe(403);
    expect((await send('POST', `/${'x'.repeat(16)}/panel/act`, { host })).status).toBe(403);
  },
);
