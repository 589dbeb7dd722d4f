import { once } from 'node:events';
import { type AddressInfo, createServer, Socket } from 'node:net';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { portIsFree } from '../../../../src/stack/port-probes.ts';
import { portIsLost } from '../../../../src/stack/ports.ts';
import { proxyClient } from '../../../../src/stack/proxy/client.ts';

afterEach(() => vi.restoreAllMocks());

/** From now on, a socket that runs into this error goes on waiting instead. */
function withoutError(code: string): void {
  const { destroy } = Socket.prototype;
  vi.spyOn(Socket.prototype, 'destroy').mockImplementation(function (this: Socket, error) {
    return (error as NodeJS.ErrnoException)?.code === code ? this : destroy.call(this, error);
  });
}

async function otherProgram() {
  const server = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return { server, port: (server.address() as AddressInfo).port };
}

test('where nothing refuses a connection, as in WSL, a closed port is free, and has no proxy', async () => {
  withoutError('ECONNREFUSED');
  const { server, port } = await otherProgram();
  expect(await portIsFree(port)).toBe(false);
  await once(server.close(), 'close');
  expect(await portIsFree(port)).toBe(true);
  expect(await proxyClient({ url: `http://127.0.0.1:${port}`, token: '' }).isThere()).toBe(false);
});

test("where another program's port can be bound, as on a Mac, it still isn't free", async () => {
  const { port } = await otherProgram();
  withoutError('EADDRINUSE');
  expect(await portIsFree(port)).toBe(false);
});

test.for([
  { keptMs: 3_000, isLost: false },
  { keptMs: Infinity, isLost: true },
])("a dead container's port that's kept for $keptMs ms is lost: $isLost", async ({ keptMs, isLost }) => {
  const { server, port } = await otherProgram();
  let ms = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => {
    ms += 500;
    if (ms > keptMs) server.close();
    return ms;
  });
  expect(await portIsLost(`http://127.0.0.1:${port}`, { status: 'absent' }, 'docker')).toBe(isLost);
});
