import { writeFile } from 'node:fs/promises';
import { type IncomingMessage, request } from 'node:http';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { serveBook } from '../../../../../src/book/server/serve.ts';
import type { CheckResult } from '../../../../../src/verify/result.ts';
import { MadeUpCluster } from '../../../../support/made-up-cluster.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

interface Served {
  cluster: MadeUpCluster;
  origin: string;
  ask(method: string, path: string, headers?: Record<string, string>, body?: string): Promise<NodeResponse>;
  open(path: string): Promise<IncomingMessage>;
}

interface NodeResponse {
  status: number;
  headers: IncomingMessage['headers'];
  text: string;
}

const PANEL = '/panel/panel.js';
const ACT = { 'content-type': 'application/json' };
const KILL = JSON.stringify({ do: 'kill', args: ['node2'] });

/** A book with one page, and a fake cluster. */
async function served(): Promise<Served> {
  const folder = await temporaryFolder();
  await writeFile(join(folder, 'a.html'), '<html><head><title>a</title></head><body>a</body></html>');
  await writeFile(join(folder, 'a.css'), '');
  const cluster = new MadeUpCluster();
  const server = await serveBook(folder, 0, cluster);
  onTestFinished(() => server.close());
  const { origin, port, pathname: root } = new URL(server.url);
  const send = (method: string, path: string, headers: Record<string, string> = {}, body?: string) =>
    new Promise<IncomingMessage>((resolve, reject) => {
      const host = `127.0.0.1:${port}`;
      request({ host: '127.0.0.1', port, method, path: root + path, headers: { host, ...headers } }, resolve)
        .on('error', reject)
        .end(body);
    });
  const ask = async (method: string, path: string, headers?: Record<string, string>, body?: string) => {
    const response = await send(method, path, headers, body);
    let text = '';
    for await (const chunk of response.setEncoding('utf8')) text += chunk;
    return { status: response.statusCode!, headers: response.headers, text };
  };
  return { cluster, origin, ask, open: (path) => send('GET', path) };
}

test('a page of the book can act on the cluster, and gets the outcome or the reason for a refusal', async () => {
  const { ask, origin, cluster } = await served();
  const headers = { ...ACT, origin, 'sec-fetch-site': 'same-origin' };
  const killed = await ask('POST', '/panel/act', headers, KILL);
  expect(killed).toMatchObject({ status: 200, text: '{"did":"node2 was killed."}' });
  expect(cluster.acts).toEqual([{ do: 'kill', args: ['node2'] }]);
  const refused = await ask('POST', '/panel/act', headers, '{"do":"explode"}');
  expect(refused.status).toBe(409);
  expect(JSON.parse(refused.text)).toEqual({ error: 'No such fault.', why: 'So it is.' });
});

test('a page can ask what a fault will do, and what it did', async () => {
  const { ask, cluster } = await served();
  const predict = async (body: object) =>
    JSON.parse((await ask('POST', '/panel/predict', ACT, JSON.stringify(body))).text);
  const { questions } = await predict({ do: 'kill', args: ['node2'] });
  expect(questions).toHaveLength(1);
  expect(cluster.acts).toEqual([]);
  const { answers } = await predict({ do: 'kill', args: ['node2'], measure: true });
  expect(answers).toEqual([{ option: 1, measured: 'node2, in term 7', why: 'It timed out first.' }]);
  expect(cluster.acts).toEqual([{ do: 'kill', args: ['node2'] }]);
});

test("a page isn't cached, because its panel depends on the course", async () => {
  const { ask } = await served();
  expect((await ask('GET', '/a.html')).headers['cache-control']).toBe('no-store');
});

test("the panel is one script and one style sheet, and dsc's sources aren't served", async () => {
  const { ask } = await served();
  const script = await ask('GET', PANEL);
  expect(script.headers['content-type']).toBe('text/javascript; charset=utf-8');
  expect(script.text).not.toMatch(/^import /m);
  const styles = await ask('GET', '/panel/panel.css');
  expect(styles.headers['content-type']).toBe('text/css; charset=utf-8');
  expect(styles.text).not.toContain('@import');
  for (const path of ['/panel/cli.js', '/panel/src/cli/main.ts', '/panel/constructor'])
    expect((await ask('GET', path)).status).toBe(404);
});

test('invalid requests are refused', async () => {
  const { ask, cluster } = await served();
  const act = (body: string) => ask('POST', '/panel/act', ACT, body);
  for (const body of [
    '',
    '{',
    'null',
    '{}',
    '{"do":1}',
    '{"do":"kill","args":[1]}',
    '{"do":"kill","args":"x"}',
  ])
    expect({ body, status: (await act(body)).status }).toEqual({ body, status: 400 });
  expect((await act(`{"do":"${'x'.repeat(5_000)}"}`)).status).toBe(413);
  expect((await ask('GET', '/panel/act')).status).toBe(405);
  expect((await ask('GET', '/panel/runs/two')).status).toBe(404);
  expect((await ask('GET', '/panel/runs/..%2f..%2fdsc.json')).status).toBe(404);
  expect((await ask('GET', '/panel/..%2f..%2fpackage.json')).status).toBe(404);
  cluster.recording = { check: {} as CheckResult, events: [] };
  const recorded = await ask('GET', '/panel/runs/one?check=a');
  expect(JSON.parse(recorded.text)).toEqual(cluster.recording);
});

test('a browser that reads too slowly gets the newest events, and how many it missed', async () => {
  const { open, cluster } = await served();
  const stream = await open('/panel/events');
  stream.pause();
  const EVENTS = 60_000;
  for (let at = 1; at <= EVENTS; at++) {
    cluster.emit({ type: 'note', kind: 'note', at, text: 'x'.repeat(500) });
    if (at % 1_000 === 0) await new Promise((resolve) => setTimeout(resolve, 5));
  }
  let [text, told, dropped, last] = ['', 0, 0, 0];
  for await (const chunk of stream.setEncoding('utf8')) {
    text += chunk;
    const parts = text.split('\n\n');
    text = parts.pop()!;
    for (const part of parts) {
      const batch = JSON.parse(part.slice('data: '.length));
      told += batch.events.length;
      dropped += batch.dropped;
      last = batch.events.at(-1).at;
    }
    if (last === EVENTS) break;
  }
  expect(told + dropped).toBe(EVENTS);
  expect(dropped).toBeGreaterThan(EVENTS / 4);
  stream.destroy();
  await expect.poll(() => cluster.watching).toBe(0);
});
