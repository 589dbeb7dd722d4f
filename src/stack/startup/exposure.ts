/** dsc tells a local process to listen on 127.0.0.1, but can't make it. So it stops one that listens elsewhere, too. */
import { once } from 'node:events';
import { connect } from 'node:net';
import { networkInterfaces } from 'node:os';
import type { Runtime } from '../runtime.ts';
import { NodeDidNotStart } from './node-did-not-start.ts';

/** How long to wait at each address, ms. A firewall might never refuse the connection. */
const WITHIN_MS = 500;

/** On Linux and Windows, this reaches a server that listens on every interface, even while there's no network. */
const OTHER_LOOPBACK = '127.0.0.2';

export class NodesExposed extends NodeDidNotStart {
  constructor(nodes: readonly string[]) {
    const what = 'was stopped, because it listens on every interface';
    const detail = 'Other machines might have been able to connect.';
    const fix = 'Give your server the address in the environment variable HOST, along with PORT.';
    super(nodes.map((node) => ({ node, what, detail, fix })));
  }
}

/**
 * Kills a node if its port is open at the machine's other addresses. This sends no request, because a server that's half
 * written is exposed, too.
 * @returns `other-program` if the port is still open after the kill
 */
export async function killIfExposed(
  runtime: Pick<Runtime, 'kill'>,
  node: string,
  url: string,
): Promise<'private' | 'exposed' | 'other-program'> {
  if (!(await isOpenAt(otherAddresses(), url))) return 'private';
  await runtime.kill(node);
  return (await isOpenAt(otherAddresses(), url)) ? 'other-program' : 'exposed';
}

/** Whether a node is running, but doesn't listen where it should. It might then be exposed on a port of its own. */
export async function isAstray(runtime: Runtime, node: string, url: string): Promise<boolean> {
  const { status } = await runtime.state(node);
  return status === 'running' && !(await isOpenAt([new URL(url).hostname], url));
}

/** Without link-local addresses, which each need their interface's name. */
function otherAddresses(): string[] {
  const addresses = Object.values(networkInterfaces()).flatMap((list) => list ?? []);
  const outside = addresses.filter(({ internal, scopeid }) => !internal && !scopeid);
  return [OTHER_LOOPBACK, ...outside.map(({ address }) => address)];
}

async function isOpenAt(hosts: readonly string[], url: string): Promise<boolean> {
  const port = Number(new URL(url).port);
  return (await Promise.all(hosts.map((host) => acceptsConnection(host, port)))).includes(true);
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
