import http from 'node:http';
import type { AddressInfo } from 'node:net';
import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { WebSocket, WebSocketServer } from 'ws';
import { webSocketOf } from '../../../../../src/simulator/browser/client-web-socket.ts';
import * as small from '../../../../../src/simulator/browser/server-web-socket.ts';
import { WEB_SOCKETS } from '../../../../../src/simulator/browser/server-web-socket.ts';
import { builtInsOf } from '../../../../../src/simulator/world/built-ins.ts';
import { SimulatedProcess } from '../../../../../src/simulator/world/process.ts';
import { World } from '../../../../../src/simulator/world/world.ts';
import { Network } from '../../../../../src/stack/proxy/network.ts';

/** What one of the two ends does when it hears `end`. */
type Ending = (socket: Pick<WebSocket, 'close' | 'terminate'>) => void;

interface Heard {
  server: string[];
  client: string[];
}

/** A short conversation, and how it ends. @returns what both ends heard, once both have ended */
function converse(
  server: http.Server,
  sockets: WebSocketServer,
  connect: () => WebSocket,
  { onServer, onClient, laterOnServer }: { onServer?: Ending; onClient?: Ending; laterOnServer?: Ending },
): Promise<Heard> {
  const heard: Heard = { server: [], client: [] };
  let open = 2;
  let serverEnd: WebSocket;
  return new Promise((resolve) => {
    const ended = (end: keyof Heard, code: number) => {
      heard[end].push(`closed with ${code}`);
      open -= 1;
      if (open === 0) resolve(heard);
    };
    server.on('upgrade', (request, stream, head) =>
      sockets.handleUpgrade(request, stream, head, (socket) => {
        serverEnd = socket;
        socket.on('message', (data, isBinary) => {
          heard.server.push(`${data} ${isBinary}`);
          socket.send(`you said ${data}`);
          if (String(data) === 'end') onServer?.(socket);
        });
        socket.on('close', (code) => ended('server', code));
      }),
    );
    const client = connect();
    client.addEventListener('open', () => client.send('end'));
    client.addEventListener('message', ({ data }) => {
      heard.client.push(String(data));
      onClient?.(client);
      laterOnServer?.(serverEnd);
    });
    client.addEventListener('close', ({ code, reason }) => {
      heard.client.push(reason);
      ended('client', code);
    });
  });
}

async function inNode(ending: Parameters<typeof converse>[3]): Promise<Heard> {
  const server = http.createServer();
  await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const connect = () => new WebSocket(`ws://127.0.0.1:${port}/ws`);
  const heard = await converse(server, new WebSocketServer({ noServer: true }), connect, ending);
  server.close();
  return heard;
}

async function inPage(ending: Parameters<typeof converse>[3]): Promise<Heard> {
  const world = new World(1);
  const [serving, asking] = ['chat1', 'alice'].map(
    (name) => new SimulatedProcess(world.scheduler, name, world.randomFor(name)),
  ) as [SimulatedProcess, SimulatedProcess];
  const link = { from: 'alice', to: 'chat1', target: 'http://chat1:1', listenHost: '', listenPort: 2 };
  const outside = { read: () => undefined, list: () => undefined };
  const { modules } = builtInsOf(world, serving, { outside, bytes: WEB_SOCKETS });
  const server = (modules.http as unknown as typeof http).createServer().listen(1);
  const Small = webSocketOf(asking, world.network, new Network([link], 1));
  const connect = () => new Small('ws://proxy:2/ws') as unknown as WebSocket;
  let heard: Heard | undefined;
  void converse(server, new small.WebSocketServer() as unknown as WebSocketServer, connect, ending).then(
    (result) => {
      heard = result;
    },
  );
  while (!heard) {
    world.scheduler.next()?.run();
    await setImmediate();
  }
  return heard;
}

test.each<[string, Parameters<typeof converse>[3]]>([
  ['the server says goodbye', { onServer: (socket) => socket.close(4001, 'no heartbeat') }],
  ['the client says goodbye', { onClient: (socket) => socket.close(1000, 'done') }],
  ['the server ends it without a goodbye', { laterOnServer: (socket) => socket.terminate() }],
])("both ends of a page's WebSocket hear the same as with ws: %s", async (_, ending) => {
  expect(await inPage(ending)).toEqual(await inNode(ending));
});
