import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import WebSocket from 'ws';
import { deriveTree } from '../../../src/course/derive/derive-tree.ts';
import { LANGUAGES, type Language } from '../../../src/course/lessons/languages.ts';
import { writeTree } from '../../../src/machine/files/files.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { pythonEnvironment } from '../../../src/machine/python.ts';
import { until } from '../../../src/machine/wait.ts';
import { httpRequest } from '../../../src/stack/http.ts';
import { repeats } from '../../support/repeats.ts';

let directory: string;
let running: ChildProcess[] = [];

beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'dsc-solutions-'));
});

afterEach(async () => {
  for (const child of running.filter((each) => each.exitCode === null && each.signalCode === null)) {
    child.kill('SIGKILL');
    await once(child, 'exit');
  }
  running = [];
  await rm(directory, { recursive: true, force: true });
});

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as { port: number };
  server.close();
  await once(server, 'close');
  return port;
}

const SOLUTIONS = { typescript: packagePath('solutions'), python: packagePath('python/solutions') };

async function run(language: Language, cwd: string, args: string[], env: Record<string, string>) {
  const python = language === 'python';
  const command = python ? await pythonEnvironment(() => {}) : process.execPath;
  const entry = python ? ['-u', '-m', 'main'] : ['main.ts'];
  const child = spawn(command, [...entry, ...args], {
    cwd,
    env: { PATH: process.env.PATH, PYTHONDONTWRITEBYTECODE: '1', ...env },
  });
  running.push(child);
  let stderr = '';
  child.stderr.on('data', (chunk) => {
    stderr += chunk;
  });
  return { child, stderr: () => stderr };
}

/** Starts a node and waits until it responds. */
async function node(
  language: Language,
  folder: string,
  args: string[],
  settings: Record<string, string> = {},
) {
  const port = await freePort();
  const { child, stderr } = await run(language, folder, args, {
    NODE_ID: 'n1',
    HOST: '127.0.0.1',
    PORT: String(port),
    DATA_DIR: join(directory, 'data'),
    PEERS: 'n2=http://127.0.0.1:9',
    ...settings,
  });
  const url = `http://127.0.0.1:${port}`;
  const post = (path: string, body: unknown) =>
    fetch(url + path, { method: 'POST', body: JSON.stringify(body) });
  await until(async () => (await fetch(`${url}/health`).catch(() => undefined))?.ok, {
    withinMs: 20_000,
    what: `${url} to respond`,
  });
  return { child, stderr, url, post };
}

/** @returns the statuses of a request and of a WebSocket handshake with these headers */
async function chatStatuses(url: string, headers: Record<string, string>): Promise<unknown[]> {
  const webSocket = new WebSocket(`${url.replace('http', 'ws')}/ws?userId=alice`, { headers });
  const upgraded = new Promise((resolve, reject) => {
    webSocket.on('upgrade', ({ statusCode }) => resolve(statusCode));
    webSocket.on('unexpected-response', (_, { statusCode }) => resolve(statusCode));
    webSocket.on('error', reject);
  });
  const { status } = await httpRequest('GET', `${url}/rooms`, { headers, timeoutMs: 20_000 });
  return [status, await upgraded.finally(() => webSocket.terminate())];
}

describe.each(repeats(LANGUAGES))('the nodes in %s', (language) => {
  it('name a missing variable and exit with 2', async () => {
    const { child, stderr } = await run(language, SOLUTIONS[language], ['messaging'], {
      NODE_ID: 'n1',
      HOST: '127.0.0.1',
    });
    expect(await once(child, 'close')).toEqual([2, null]);
    expect(stderr()).toBe('PORT is missing\n');
  });

  it.each([
    ['MODE', 'ca', 'MODE is neither cp nor ap: "ca"'],
    ['VNODES', '0', 'VNODES is not a whole number between 1 and 10000: "0"'],
    ['RECONCILE_MS', 'soon', 'RECONCILE_MS is not a whole number between 1 and 2147483647: "soon"'],
  ])('name a wrong %s in session 3 and exit with 2', async (name, value, message) => {
    const folder = join(directory, 'solution');
    await writeTree(folder, await deriveTree(language, { session: 3, kind: 'snapshot' }));
    const { child, stderr } = await run(language, folder, ['store'], {
      NODE_ID: 'n1',
      HOST: '127.0.0.1',
      PORT: '0',
      DATA_DIR: join(directory, 'data'),
      [name]: value,
    });
    expect(await once(child, 'close')).toEqual([2, null]);
    expect(stderr()).toBe(`${message}\n`);
  });

  it.each([
    {
      session: 1,
      args: ['messaging'],
      path: '/send',
      body: { to: 'n2', type: 'echo', data: 1 },
      id: 'send',
    },
    { session: 2, args: ['workqueue', 'broker'], path: '/task', body: { data: 1 }, id: 'enqueue' },
  ])("start with the unchanged starter of session $session, which says what's missing", async (starter) => {
    const folder = join(directory, 'starter');
    await writeTree(folder, await deriveTree(language, { session: starter.session, kind: 'starter' }));
    const { post, stderr } = await node(language, folder, starter.args);
    const response = await post(starter.path, starter.body);
    expect(response.status).toBe(500);
    expect(await response.json()).toEqual({ error: 'internal', message: `not implemented: ${starter.id}` });
    const stack = `not implemented: ${starter.id}`;
    await until(() => stderr().includes(stack), { withinMs: 60_000, what: `"${stack}" on stderr` });
  });

  it('read a journal that the other language wrote', async () => {
    const other = LANGUAGES.find((each) => each !== language)!;
    const writer = await node(other, SOLUTIONS[other], ['workqueue', 'broker']);
    await writer.post('/task', { id: 'a', data: { n: 1 } });
    await writer.post('/lease', { worker: 'w' });
    await writer.post('/task/a/complete', { leaseId: 'a:1', result: null });
    await writer.post('/task', { id: 'b', data: null });
    const before = await (await fetch(`${writer.url}/tasks`)).json();
    writer.child.kill('SIGKILL');
    await once(writer.child, 'exit');
    const reader = await node(language, SOLUTIONS[language], ['workqueue', 'broker']);
    expect(await (await fetch(`${reader.url}/tasks`)).json()).toEqual(before);
    expect(before).toHaveLength(2);
  });

  it('know that 1.0 is the same payload as 1', async () => {
    const { url } = await node(language, SOLUTIONS[language], ['workqueue', 'broker']);
    const enqueue = async (data: string) =>
      (await fetch(`${url}/task`, { method: 'POST', body: `{"id": "a", "data": ${data}}` })).status;
    expect([await enqueue('[1]'), await enqueue('[1.0]'), await enqueue('[true]')]).toEqual([201, 200, 409]);
  });

  it('accept the longest payload as a result', async () => {
    const { post } = await node(language, SOLUTIONS[language], ['workqueue', 'broker']);
    const data = 'x'.repeat(2 ** 20 - JSON.stringify({ id: 'a', data: '' }).length);
    expect((await post('/task', { id: 'a', data })).status).toBe(201);
    await post('/lease', { worker: 'w' });
    expect((await post('/task/a/complete', { leaseId: 'a:1', result: data })).status).toBe(200);
  });

  it("ignore Raft messages from another cluster that got a peer's port", async () => {
    const other = LANGUAGES.find((each) => each !== language)!;
    const blue = await node(language, SOLUTIONS[language], ['consensus'], {
      CLUSTER_ID: 'blue',
      NODE_ID: 'n2',
      PEERS: 'n1=http://127.0.0.1:9',
      DATA_DIR: join(directory, 'blue'),
      ELECTION_MIN_MS: '600000',
      ELECTION_MAX_MS: '600000',
    });
    const red = await node(other, SOLUTIONS[other], ['consensus'], {
      CLUSTER_ID: 'red',
      PEERS: `n2=${blue.url}`,
      DATA_DIR: join(directory, 'red'),
      ELECTION_MIN_MS: '50',
      ELECTION_MAX_MS: '100',
    });
    const status = async ({ url }: { url: string }) => (await fetch(`${url}/status`)).json();
    const hasAskedTwice = async () => (await status(red)).currentTerm > 2;
    await until(hasAskedTwice, { withinMs: 20_000, what: 'the red node to ask for votes' });
    expect(await status(red)).toMatchObject({ state: expect.not.stringMatching('leader') });
    expect(await status(blue)).toMatchObject({ currentTerm: 0, votedFor: null, leader: null });
  });

  it("refuse requests and WebSockets from another cluster, and accept clients, which don't name one", async () => {
    const { url } = await node(language, SOLUTIONS[language], ['chat'], { CLUSTER_ID: 'blue' });
    const statuses = (headers: Record<string, string>) => chatStatuses(url, headers);
    expect(await statuses({})).toEqual([200, 101]);
    expect(await statuses({ 'X-Cluster-Id': 'blue' })).toEqual([200, 101]);
    expect(await statuses({ 'X-Cluster-Id': 'red' })).toEqual([421, 421]);
    const refused = await fetch(`${url}/_publish`, { method: 'POST', headers: { 'X-Cluster-Id': 'red' } });
    expect(await refused.json()).toEqual({
      error: 'wrong_cluster',
      message: 'This node is not in cluster "red".',
    });
  });

  it.each([
    { args: ['messaging'] },
    { args: ['workqueue', 'broker'] },
    { args: ['workqueue', 'worker'] },
    { args: ['workqueue', 'producer'] },
    { args: ['store'] },
    { args: ['consensus'] },
  ])("refuse a POST from another site's page: $args", async ({ args }) => {
    const { url } = await node(language, SOLUTIONS[language], args, { PEERS: 'broker=http://127.0.0.1:9' });
    const headers = { origin: 'https://evil.example' };
    const refused = await fetch(`${url}/task`, { method: 'POST', headers, body: '{"data": 1}' });
    expect([refused.status, await refused.json()]).toMatchObject([403, { error: 'foreign_origin' }]);
    if (args.includes('broker')) expect(await (await fetch(`${url}/tasks`)).json()).toEqual([]);
  });

  it("accept the chat's page from any of the servers, and no other site's page", async () => {
    const { url } = await node(language, SOLUTIONS[language], ['chat']);
    const own = [
      { origin: url },
      // The other server's page, or a port that Docker maps to this one.
      { origin: 'http://localhost:4002' },
      { origin: 'http://[::1]:4002' },
      // Docker's engine is on another machine.
      { origin: 'http://192.168.1.5:4002', host: '192.168.1.5:4001' },
      { origin: 'http://lab-pc:4001', host: 'lab-pc:4001' },
    ];
    const foreign = [
      { origin: 'https://evil.example' },
      { origin: 'http://localhost.evil.example' },
      { origin: 'http://127.0.0.1.evil.example:4001' },
      { origin: 'http://203.0.113.7:4001' },
      // A sandboxed frame.
      { origin: 'null' },
      { origin: 'http://[' },
      // DNS rebinding: the site's own name leads to this machine.
      { origin: 'http://evil.example:4001', host: 'evil.example:4001' },
      { origin: 'http://evil.example.:4001', host: 'evil.example.:4001' },
    ];
    for (const headers of own) expect(await chatStatuses(url, headers), headers.origin).toEqual([200, 101]);
    for (const headers of foreign)
      expect(await chatStatuses(url, headers), headers.origin).toEqual([403, 403]);
  });
});
