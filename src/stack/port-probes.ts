/**
 * Finds out what's on a TCP port. Each probe has a limit, because refusing a connection takes 2 s on Windows, and 130 s
 * in WSL's mirrored mode.
 */
import { once } from 'node:events';
import { connect } from 'node:net';
import { setImmediate as eventLoopTurn } from 'node:timers/promises';
import { sleep } from '../machine/wait.ts';

/** The discard service (RFC 863). Almost no machine runs it, and connecting to it is harmless. */
const DISCARD = 9;

/** How long to wait for a connection on loopback, ms. The system accepts it, however busy the program is. */
const ACCEPTED_WITHIN_MS = 50;

/**
 * Whether this TCP port is free, both on `host` and on [::1], which a browser might try first for
 * `localhost`.
 */
export async function portIsFree(port: number, host = '127.0.0.1'): Promise<boolean> {
  const hosts = [host, '::1'];
  for (const each of hosts) if (!(await canBind(each, port))) return false;
  // A Mac and Windows allow that even while another program listens on every interface.
  return (await openAddresses(hosts, port, ACCEPTED_WITHIN_MS)).length === 0;
}

/** Those of these addresses at which the port accepts a connection in time. */
export async function openAddresses(
  hosts: readonly string[],
  port: number,
  withinMs: number,
): Promise<string[]> {
  const isOpen = await Promise.all(hosts.map((host) => acceptsConnection(host, port, withinMs)));
  return hosts.filter((_, index) => isOpen[index]);
}

/**
 * Tests a port by starting an outgoing connection from it. Listening on it instead could get in the way of a
 * program that starts listening there at the same time.
 */
async function canBind(host: string, localPort: number): Promise<boolean> {
  const socket = connect({ port: DISCARD, host, localAddress: host, localPort }).on('error', () => {});
  // Binding fails at once, so there's no need to wait for the connection.
  await eventLoopTurn();
  const error: NodeJS.ErrnoException | null = socket.destroy().errored;
  return !['EADDRINUSE', 'EACCES'].includes(error?.code ?? '');
}

async function acceptsConnection(host: string, port: number, withinMs: number): Promise<boolean> {
  const ended = new AbortController();
  const socket = connect({ host, port });
  const connected = once(socket, 'connect').then(
    () => true,
    () => false,
  );
  // If dsc itself is late, its timers fire before it looks at its sockets.
  const tooLate = sleep(withinMs, ended.signal).then(() => eventLoopTurn(false));
  const isAccepted = await Promise.race([connected, tooLate]);
  ended.abort();
  socket.destroy();
  return isAccepted;
}
