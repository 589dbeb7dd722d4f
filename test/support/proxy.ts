import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { type AddressInfo, createServer as createTcpServer } from 'node:net';
import { fileURLToPath } from 'node:url';
import { onTestFinished } from 'vitest';
import { until } from '../../src/machine/wait.ts';
import { type ProxyClient, proxyClient } from '../../src/stack/proxy/client.ts';
import type { ProxyConfig, ProxyMessage } from '../../src/stack/proxy/protocol.ts';

const PROGRAM = fileURLToPath(new URL('../../src/stack/proxy/main.ts', import.meta.url));
const TOKEN = 'the right token';

/** A request as the node received it. */
interface Received {
  method: string;
  path: string;
  headers: Record<string, string | string[] | undefined>;
  rawHeaders: string[];
  body: Buffer;
}

/** Returns a node's response, or undefined if the node should never respond. */
export type Handler = (
  received: Received,
) => Promise<HandlerResponse | undefined> | HandlerResponse | undefined;

interface HandlerResponse {
  status?: number;
  headers?: Record<string, string>;
  body?: string | Buffer;
}

/** A small server in a node's place, which records its requests. It's closed at the end of the test. */
export async function startNode(handler: Handler = () => ({ body: '{"ok":true}' })) {
  const received: Received[] = [];
  const server = createServer((incoming, response) => {
    const chunks: Buffer[] = [];
    incoming.on('data', (chunk) => chunks.push(chunk));
    incoming.on('end', async () => {
      const { method = '', url: path = '', headers, rawHeaders } = incoming;
      const request = { method, path, headers, rawHeaders, body: Buffer.concat(chunks) };
      received.push(request);
      const reply = await handler(request);
      if (reply) response.writeHead(reply.status ?? 200, reply.headers).end(reply.body);
    });
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const close = () => {
    server.closeAllConnections();
    server.close();
  };
  onTestFinished(close);
  const port = (server.address() as AddressInfo).port;
  return { server, received, close, port, url: `http://127.0.0.1:${port}` };
}

/** Ports that are free at the moment. */
export async function freePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createTcpServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}

/** Starts the proxy's program with these settings. */
export function spawnProxy(config: ProxyConfig) {
  const env = { ...process.env, PROXY_CONFIG: JSON.stringify(config) };
  const child = spawn(process.execPath, [PROGRAM], { env, stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += chunk));
  const exit = once(child, 'close').then(([code]) => code as number | null);
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await exit;
  });
  return { child, exit, output: () => output };
}

export interface RunningProxy {
  client: ProxyClient;
  controlUrl: string;
  token: string;
  process: ChildProcess;
  exit: Promise<number | null>;
  /** The URL that `from` uses to reach `to`. */
  url(from: string, to: string): string;
  port(from: string, to: string): number;
  /** The record's only message. Throws if there are more, or none. */
  onlyMessage(): Promise<ProxyMessage>;
}

/** Starts the real proxy as a process with these links: `{ 'node1>node2': url of node2 }`. */
export async function startProxy(links: Record<string, string>): Promise<RunningProxy> {
  const [controlPort = 0, ...ports] = await freePorts(Object.keys(links).length + 1);
  const configured = Object.entries(links).map(([name, target], index) => {
    const [from = '', to = ''] = name.split('>');
    return { from, to, target, listenHost: '127.0.0.1', listenPort: ports[index]! };
  });
  const control = { listenHost: '127.0.0.1', listenPort: controlPort, token: TOKEN };
  const { child, exit, output } = spawnProxy({ control, links: configured });
  const controlUrl = `http://127.0.0.1:${controlPort}`;
  const client = proxyClient({ url: controlUrl, token: TOKEN });
  await until(() => client.alive(), { withinMs: 20_000, what: `the proxy to respond: ${output()}` });
  const port = (from: string, to: string) =>
    configured.find((link) => link.from === from && link.to === to)!.listenPort;
  return {
    client,
    controlUrl,
    token: TOKEN,
    process: child,
    exit,
    port,
    url: (from, to) => `http://127.0.0.1:${port(from, to)}`,
    onlyMessage: async () => {
      const messages = await client.messages(0);
      if (messages.length !== 1) throw new Error(`${messages.length} messages instead of one`);
      return messages[0]!;
    },
  };
}

export interface CallResult {
  status: number;
  headers: Record<string, string | string[] | undefined>;
  body: Buffer;
}

/** Sends a request on its own connection, which the test can abort. */
export function call(
  url: string,
  options: { method?: string; body?: string | Buffer; headers?: Record<string, string> } = {},
): { response: Promise<CallResult>; giveUp: () => void; settled: () => boolean } {
  const { method = 'POST', body, headers = {} } = options;
  let settled = false;
  const outgoing = request(url, { method, headers, agent: false });
  const response = new Promise<CallResult>((resolve, reject) => {
    outgoing.on('error', reject);
    outgoing.on('response', (incoming) => {
      const chunks: Buffer[] = [];
      incoming.on('data', (chunk) => chunks.push(chunk));
      incoming.on('error', reject);
      incoming.on('end', () => {
        resolve({ status: incoming.statusCode ?? 0, headers: incoming.headers, body: Buffer.concat(chunks) });
      });
    });
  }).finally(() => {
    settled = true;
  });
  // If a test aborts the request, the error doesn't matter.
  response.catch(() => undefined);
  outgoing.end(body);
  onTestFinished(() => void outgoing.destroy());
  return { response, giveUp: () => outgoing.destroy(), settled: () => settled };
}
