import { createServer, type Server } from 'node:net';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { readConfig } from '../../../solutions/shared/config.ts';
import { Forwarder } from '../../../solutions/shared/forwarder.ts';
import { Trace } from '../../../solutions/shared/trace.ts';
import { packagePath } from '../../../src/machine/package-root.ts';
import { pythonEnvironment } from '../../../src/machine/python.ts';

const TIMEOUT_MS = 60_000;

/** A peer that gets a request and closes the connection. */
async function peerThatHangsUp(): Promise<{ url: string; heard: string[] }> {
  const heard: string[] = [];
  const server: Server = createServer((socket) => {
    socket.on('error', () => {});
    socket.once('data', (request) => {
      heard.push(String(request));
      socket.resetAndDestroy();
    });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void server.close());
  const { port } = server.address() as { port: number };
  return { url: `http://127.0.0.1:${port}`, heard };
}

async function forwardInTypeScript(url: string, method: string): Promise<string> {
  const config = readConfig({
    NODE_ID: 'node1',
    CLUSTER_ID: 'blue',
    HOST: '127.0.0.1',
    PORT: '0',
    DATA_DIR: '/nowhere',
    PEERS: `node2=${url}`,
  });
  const request = {
    method,
    target: '/key',
    params: {},
    query: new URLSearchParams(),
    headers: {},
    body: undefined,
    rawBody: Buffer.from('{"value":1}'),
    clientGone: () => false,
  };
  const forwarder = new Forwarder(config, new Trace(config), TIMEOUT_MS);
  return forwarder.forward('node2', request).then(
    () => 'answered',
    ({ status }) => String(status),
  );
}

const IN_PYTHON = `
import asyncio, sys
from shared.config import Config
from shared.forwarder import Forwarder
from shared.http_error import HttpError
from shared.http_server import HttpRequest
from shared.trace import Trace

async def main(url, method):
    config = Config("node1", "blue", "127.0.0.1", 0, {"node2": url}, "/nowhere", 0)
    request = HttpRequest(method, "/key", {}, {}, {}, None, b'{"value":1}', lambda: False)
    try:
        await Forwarder(config, Trace(config), ${TIMEOUT_MS}).forward("node2", request)
        return "answered"
    except HttpError as error:
        return str(error.status)

print(asyncio.run(main(*sys.argv[1:])))
`;

async function forwardInPython(url: string, method: string): Promise<string> {
  const cwd = packagePath('python', 'solutions');
  const python = await pythonEnvironment(() => {});
  const { stdout } = await execa(python, ['-c', IN_PYTHON, url, method], {
    cwd,
    env: { PYTHONDONTWRITEBYTECODE: '1' },
  });
  return stdout.split('\n').at(-1)!;
}

test.each([
  ['TypeScript', 'PUT', forwardInTypeScript],
  ['TypeScript', 'DELETE', forwardInTypeScript],
  ['Python', 'PUT', forwardInPython],
  ['Python', 'DELETE', forwardInPython],
])("a request that may have taken effect isn't sent twice: %s, %s", async (_, method, forward) => {
  const peer = await peerThatHangsUp();
  expect(await forward(peer.url, method)).toBe('504');
  expect(peer.heard).toHaveLength(1);
  expect(peer.heard[0]).toMatch(/^x-cluster-id: blue\r$/im);
});
