/**
 * SECURITY.md, "What dsc protects" and "What it doesn't protect": the book's server and its secret.
 * unit/book/server/forwarding.test.ts has the origins of a codespace, and a second book that can't get the fixed port.
 */
import { once } from 'node:events';
import { rm } from 'node:fs/promises';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { listeningSockets } from '../../../src/machine/listening.ts';
import { isLinux } from '../../../src/machine/system.ts';
import { BUTTONS, type Headers, serve } from '../../support/small-book.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const PAGES = ['/', '/a.html', '/a.css', '/look/plain.html', '/missing.html'];
const PANEL = [...BUTTONS, '/panel/events', '/panel/runs/one', '/panel/panel.js', '/panel/panel.css'];
const METHODS = ['GET', 'HEAD', 'POST', 'PUT', 'DELETE', 'OPTIONS'];

const inOtherCase = (text: string) =>
  text.replace(/[a-z]/gi, (letter) => (letter < 'a' ? letter.toLowerCase() : letter.toUpperCase()));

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
