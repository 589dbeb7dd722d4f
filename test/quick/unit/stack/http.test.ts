import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { HttpAsker } from '../../../../src/observe/live/http-asker.ts';
import { httpRequest } from '../../../../src/stack/http.ts';

/**
 * A server that calls `respond` with each connection once a request has arrived.
 * @returns its URL, and what it received
 */
async function server(respond: (socket: Socket) => void): Promise<{ url: string; requests: string[] }> {
  const requests: string[] = [];
  const sockets = new Set<Socket>();
  const listener = createServer((socket) => {
    sockets.add(socket.on('error', () => {}));
    socket.once('data', (data) => {
      requests.push(String(data));
      respond(socket);
    });
  }).listen(0, '127.0.0.1');
  await once(listener, 'listening');
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    listener.close();
  });
  return { url: `http://127.0.0.1:${(listener.address() as AddressInfo).port}`, requests };
}

const OK = 'HTTP/1.1 200 OK\r\n';
const within = { timeoutMs: 60_000 };

test('every request has a connection of its own, even if the server would keep it open', async () => {
  const { url, requests } = await server((socket) =>
    socket.write(`${OK}Content-Length: 2\r\nX-Node: a\r\nX-Node: b\r\n\r\nhi`),
  );
  const options = { ...within, body: '{}', headers: { 'X-Id': '7' } };
  for (let n = 1; n <= 3; n++) {
    const { status, headers, body } = await httpRequest('POST', `${url}/a?b=${n}`, options);
    expect([status, headers['x-node'], String(body)]).toEqual([200, 'a,b', 'hi']);
    expect(requests[n - 1]).toMatch(new RegExp(`^POST /a\\?b=${n} HTTP/1.1\r\n`));
    expect(requests[n - 1]).toMatch(/x-id: 7\r\n/i);
    expect(requests[n - 1]).toMatch(/connection: close\r\n/i);
  }
  expect(requests).toHaveLength(3);
});

test('a body without a length ends with the connection', async () => {
  const { url } = await server((socket) => socket.end(`${OK}\r\nall of it`));
  expect(String((await httpRequest('GET', url, within)).body)).toBe('all of it');
});

test.each([
  ['after no byte', ''],
  ['within its head', 'HTTP/1.1 200 OK\r\nContent-'],
  ['within its body', `${OK}Content-Length: 9\r\n\r\nhalf`],
  [
    'within its body, on a connection that is to be closed',
    `${OK}Connection: close\r\nContent-Length: 9\r\n\r\nhalf`,
  ],
  ['between its chunks', `${OK}Transfer-Encoding: chunked\r\n\r\n4\r\nhalf\r\n`],
  [
    'between its chunks, on a connection that is to be closed',
    `${OK}Connection: close\r\nTransfer-Encoding: chunked\r\n\r\n4\r\nhalf\r\n`,
  ],
])('a response that is cut off %s does not count, and the request is not repeated', async (_, text) => {
  const { url, requests } = await server((socket) => socket.end(text));
  await expect(httpRequest('GET', url, within)).rejects.toMatchObject({ name: 'NoResponse', kind: 'broken' });
  expect(requests).toHaveLength(1);
});

test.each([
  ['end', `${OK}Content-Length: 9\r\n\r\nhalf`, 'a 200 arrived, but only 4 of 9 bytes of its body: half'],
  ['write', `${OK}Content-Length: 9\r\n\r\nhalf`, 'a 200 arrived, but only 4 of 9 bytes of its body: half'],
  ['end', 'pong\n', 'this arrived, which isn\'t valid HTTP: "pong\\n"'],
] as const)('the error says what arrived: %s %j', async (how, text, arrived) => {
  const { url } = await server((socket) => socket[how](text));
  const request = () => httpRequest('GET', url, { timeoutMs: 200 }).catch((error) => error.arrived);
  // On a busy machine, the time can be up before anything has arrived.
  await expect.poll(request).toBe(arrived);
});

test('only a refused connection means that nothing happened', async () => {
  const free = createServer().listen(0, '127.0.0.1');
  await once(free, 'listening');
  const refused = `http://127.0.0.1:${(free.address() as AddressInfo).port}`;
  await new Promise((closed) => free.close(closed));
  await expect(httpRequest('GET', refused, within)).rejects.toMatchObject({ kind: 'refused' });
  const reset = await server((socket) => socket.resetAndDestroy());
  await expect(httpRequest('GET', reset.url, within)).rejects.toMatchObject({ kind: 'broken' });
});

test.each([
  ['no response', ''],
  ['half a response', `${OK}Content-Length: 9\r\n\r\nhalf`],
])('with %s, a request waits until its time is up, or until the caller gives up', async (_, text) => {
  const { url } = await server((socket) => socket.write(text));
  await expect(httpRequest('GET', url, { timeoutMs: 50 })).rejects.toMatchObject({
    kind: 'timeout',
    message: 'no response within 50 ms',
  });
  const signal = AbortSignal.timeout(50);
  await expect(httpRequest('GET', url, { ...within, signal })).rejects.toMatchObject({ kind: 'aborted' });
  await expect(httpRequest('GET', url, { ...within, signal })).rejects.toMatchObject({ kind: 'aborted' });
});

test("an observer doesn't repeat a request that a node has just refused, but sends others", async () => {
  const { url, requests } = await server((socket) =>
    socket.end('HTTP/1.1 500 Oops\r\nConnection: close\r\n\r\n'),
  );
  const asker = new HttpAsker(() => url, new AbortController().signal);
  const countOf = (path: string) => requests.filter((request) => request.startsWith(`GET ${path} `)).length;
  // On a busy machine, a request can time out, which isn't a refusal. A response takes at least some time.
  const askUntilRefused = (path: string) =>
    expect.poll(() => asker.ask('node1', path).then(() => asker.takeSpentMs())).toBeGreaterThan(0);
  await askUntilRefused('/log');
  const sent = countOf('/log');
  await asker.ask('node1', '/log');
  await askUntilRefused('/status');
  expect(countOf('/log')).toBe(sent);
});
