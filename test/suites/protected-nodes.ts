/** SECURITY.md, "What dsc protects": the provided nodes and the proxy, as processes. */
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { type IncomingMessage, request } from 'node:http';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { stateFolder } from '../../src/course/workspace/workspace.ts';
import { createTemporaryFolder, removeFolder } from '../../src/machine/files/files.ts';
import { isLinux, isWindows } from '../../src/machine/system.ts';
import { openStack } from '../../src/session/session-target.ts';
import { readProcessRecords } from '../../src/stack/process/records.ts';
import { ProcessRuntime } from '../../src/stack/process/runtime.ts';
import { CALL_PATH, PROCEDURES } from '../../src/stack/proxy/procedures.ts';
import type { Stack } from '../../src/stack/stack.ts';
import { dsc, type Run, spawnDsc } from '../support/dsc.ts';
import { call } from '../support/proxy.ts';
import { filesWith } from '../support/secrets.ts';

const OTHER_SITES = [
  'https://evil.example',
  'http://evil.example:8080',
  'null',
  'http://localhost.evil.example',
  'http://127.0.0.1.evil.example',
  'http://evil.localhost.example',
  'http://localhost:80.evil.example',
  'https://evil.example/http://localhost',
  'http://203.0.113.7',
  'http://[2001:db8::1]',
  'http://intranet',
  // These begin like the node's own host.
  'http://127.0.0',
  'http://localhos',
  'chrome-extension://localhost',
];
const OWN_PAGES = ['http://localhost:5173', 'http://127.0.0.1', 'https://[::1]:8443'];

const WEBSITES = [
  'evil.example',
  'evil.example:8081',
  'evil.example.:8081',
  'localhost.evil.example',
  '127.0.0.1.evil.example',
  'host.docker.internal.evil.example',
  'evil.notinternal',
  'evil-app.github.dev',
];
const CODESPACE = 'mine-4001.app.github.dev';
const OWN_HOSTS = [
  'LocalHost:8081',
  'chat.localhost:4001',
  '192.168.1.5:8081',
  '[::ffff:192.168.1.5]:8081',
  'my_course-node1-1:8080',
  'host.docker.internal:8081',
  CODESPACE,
];

/** @returns the status of a request for a WebSocket */
async function upgrade(node: string, more: Record<string, string>): Promise<number | undefined> {
  const handshake = { connection: 'Upgrade', upgrade: 'websocket', 'sec-websocket-version': '13' };
  const headers = { ...handshake, 'sec-websocket-key': btoa('x'.repeat(16)), ...more };
  const outgoing = request(`${node}/ws?userId=ann`, { headers, agent: false }).end();
  const [response]: IncomingMessage[] = await Promise.race([
    once(outgoing, 'response'),
    once(outgoing, 'upgrade'),
  ]);
  response!.socket.destroy();
  return response!.statusCode;
}

/** Tests a session's first two nodes. */
export function protectedNodes(session: number, lang = 'ts,py'): void {
  const VALUE = '31337';
  let course: string;
  let started: Run;
  let stack: Stack;
  let nodes: string[];

  beforeAll(async () => {
    course = createTemporaryFolder('test');
    const words = `start ${session} --solution --lang ${lang} --runtime process --yes`.split(' ');
    const umask = process.umask(0);
    started = await spawnDsc(words, course, { NODE_DEBUG: 'dsc*', CLOCK_SKEW_MS: VALUE }).finally(() =>
      process.umask(umask),
    );
    expect(started.exitCode, started.stderr).toBe(0);
    stack = (await openStack(stateFolder(course)))!;
    nodes = stack.services.slice(0, 2).map((name) => stack.url(name));
  });

  afterAll(async () => {
    await dsc(['stop'], course);
    await removeFolder(course);
  });

  test.runIf(isLinux)('the nodes and the proxy listen only on loopback', async () => {
    const runtime = new ProcessRuntime(stack.home);
    for (const name of [...stack.services, 'dsc-proxy']) {
      const hosts = (await runtime.listening(name))!.map((address) => address.replace(/:\d+$/, ''));
      expect(new Set(hosts), name).toEqual(new Set(['127.0.0.1']));
    }
  });

  test("the nodes refuse another site's requests, with any method and path, and through the proxy", async () => {
    for (const node of [...nodes, ...stack.placement.links.slice(0, 1).map(({ url }) => url)]) {
      const status = async (method: string, path: string, headers: Record<string, string>) =>
        (await call(node + path, { method, headers }).response).status;
      for (const origin of OTHER_SITES) expect(await status('GET', '/health', { origin }), origin).toBe(403);
      const origin = OTHER_SITES[0]!;
      for (const method of ['HEAD', 'POST', 'PUT', 'DELETE', 'OPTIONS']) {
        for (const path of ['/health', '/message', '/'])
          expect(await status(method, path, { origin }), method + path).toBe(403);
      }
      // A site can't pass for a peer, or for the node's own page after DNS rebinding.
      expect(await status('GET', '/health', { origin, 'x-message-from': 'dsc' })).toBe(403);
      expect(
        await status('GET', '/health', { origin: 'http://evil.example:80', host: 'evil.example:80' }),
      ).toBe(403);
      for (const origin of OWN_PAGES) expect(await status('GET', '/health', { origin }), origin).toBe(200);
    }
  });

  test("the nodes refuse a website's name in Host, even through the proxy, and accept their own names", async () => {
    for (const node of [...nodes, ...stack.placement.links.slice(0, 1).map(({ url }) => url)]) {
      const status = async (headers: Record<string, string>) =>
        (await call(`${node}/health`, { method: 'GET', headers }).response).status;
      for (const host of WEBSITES) expect(await status({ host, 'x-message-from': 'dsc' }), host).toBe(403);
      for (const host of OWN_HOSTS) expect(await status({ host }), host).toBe(200);
    }
  });

  if (session === 7) {
    test("a WebSocket needs one of those names, too, and only a codespace's own page gets one", async () => {
      for (const node of nodes) {
        for (const host of WEBSITES) expect(await upgrade(node, { host }), host).toBe(403);
        for (const host of OWN_HOSTS)
          expect(await upgrade(node, { host, origin: `https://${host}` }), host).toBe(101);
        // A codespace can also rewrite the origin of its own page.
        expect(await upgrade(node, { host: CODESPACE, origin: 'http://localhost:4001' })).toBe(101);
        expect(await upgrade(node, { host: CODESPACE, origin: 'https://evil-80.app.github.dev' })).toBe(403);
      }
    });

    test("the nodes refuse another site's WebSockets", async () => {
      for (const node of nodes) {
        for (const origin of OTHER_SITES) expect(await upgrade(node, { origin }), origin).toBe(403);
        expect(await upgrade(node, { origin: 'http://evil.example:80', host: 'evil.example:80' })).toBe(403);
        for (const origin of OWN_PAGES) expect(await upgrade(node, { origin }), origin).toBe(101);
      }
    });
  }

  test("each of the proxy's controls needs the token", async () => {
    const { url, token } = stack.placement.control!;
    const status = async (method: string, name: string, headers: Record<string, string>) =>
      (
        await call(url + CALL_PATH + name, { method, headers, ...(method === 'POST' && { body: '[]' }) })
          .response
      ).status;
    const wrong = ['', 'Bearer', 'Bearer undefined', `Bearer ${token.slice(0, -1)}`, `Bearer ${token}0`];
    for (const name of Object.keys(PROCEDURES)) {
      for (const method of ['POST', 'GET', 'OPTIONS']) expect(await status(method, name, {}), name).toBe(401);
      for (const authorization of wrong)
        expect(await status('POST', name, { authorization }), name).toBe(401);
    }
    expect(await status('POST', 'rules', { authorization: `Bearer ${token}` })).toBe(200);
  });

  test.runIf(!isWindows)('the token is long, and only in a private file', async () => {
    const { token } = stack.placement.control!;
    expect(token).toMatch(/^[\da-f]{32}$/);
    expect(await filesWith(token, course)).toEqual({ '.dsc/stack.json': '600' });
  });

  test.runIf(isLinux)("the token isn't on any command line", async () => {
    const records = await readProcessRecords(stack.home);
    expect(records.map(({ service }) => service)).toContain('dsc-proxy');
    for (const { pid } of records)
      expect(await readFile(`/proc/${pid}/cmdline`, 'utf8')).not.toContain(stack.placement.control!.token);
  });

  test("neither the token nor a variable's value is in the debug log", () => {
    expect(started.stderr).toContain('DSC-PROGRAM');
    expect(started.stdout + started.stderr).not.toContain(stack.placement.control!.token);
    expect(started.stderr).not.toMatch(new RegExp(`CLOCK_SKEW_MS\\W+${VALUE}`));
  });
}
