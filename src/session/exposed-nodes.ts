import { once } from 'node:events';
import { connect } from 'node:net';
import { networkInterfaces } from 'node:os';
import type { BareStack } from '../stack/bare-stack.ts';
import { listWords } from '../systems/display.ts';

/** How long to wait at each address, ms. A firewall might never refuse the connection. */
const WITHIN_MS = 500;

/** On Linux and Windows, this reaches a server that listens on every interface, even while there's no network. */
const OTHER_LOOPBACK = '127.0.0.2';

/**
 * dsc tells a local process to listen on 127.0.0.1, but can't make it. This connects to each node at the machine's other
 * addresses. It sends no request, because a server that's half written is exposed, too.
 * @returns one warning about all nodes that accepted a connection there; undefined if none did
 */
export async function warningAboutExposure(stack: BareStack): Promise<string | undefined> {
  if (stack.runtimeName !== 'process') return undefined;
  const addresses = Object.values(networkInterfaces()).flatMap((list) => list ?? []);
  const outside = addresses.filter(({ family, internal }) => family === 'IPv4' && !internal);
  const hosts = [OTHER_LOOPBACK, ...outside.map(({ address }) => address)];
  const isExposed = async (node: string) => {
    const { port } = new URL(stack.url(node));
    const accepted = await Promise.all(hosts.map((host) => acceptsConnection(host, Number(port))));
    return accepted.includes(true);
  };
  const found = await Promise.all(stack.services.map(isExposed));
  const exposed = stack.services.filter((_, index) => found[index]);
  if (exposed.length === 0) return undefined;
  const listen = exposed.length === 1 ? 'listens' : 'listen';
  const what = `${listWords(exposed)} ${listen} on every interface, so other machines might be able to connect.`;
  return `${what} Give your server the address in the environment variable HOST, along with PORT.`;
}

async function acceptsConnection(host: string, port: number): Promise<boolean> {
  const socket = connect({ host, port });
  try {
    await once(socket, 'connect', { signal: AbortSignal.timeout(WITHIN_MS) });
    return true;
  } catch {
    return false;
  } finally {
    socket.destroy();
  }
}
