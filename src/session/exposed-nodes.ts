import { networkInterfaces } from 'node:os';
import type { BareStack } from '../stack/bare-stack.ts';
import { askHealth } from '../stack/health.ts';
import { listWords } from '../systems/display.ts';

/** How long to wait at each address, ms. A firewall might never refuse the connection. */
const WITHIN_MS = 500;

/** On Linux and Windows, this reaches a server that listens on every interface, even while there's no network. */
const OTHER_LOOPBACK = '127.0.0.2';

/**
 * dsc tells a local process to listen on 127.0.0.1, but can't make it. This asks each node at the machine's other addresses.
 * @returns one warning about all nodes that responded there; undefined if none did
 */
export async function warningAboutExposure(stack: BareStack): Promise<string | undefined> {
  if (stack.runtimeName !== 'process') return undefined;
  const addresses = Object.values(networkInterfaces()).flatMap((list) => list ?? []);
  const outside = addresses.filter(({ family, internal }) => family === 'IPv4' && !internal);
  const hosts = [OTHER_LOOPBACK, ...outside.map(({ address }) => address)];
  const isExposed = async (node: string) => {
    const { port } = new URL(stack.url(node));
    const answers = await Promise.all(hosts.map((host) => askHealth(`http://${host}:${port}`, WITHIN_MS)));
    return answers.some(({ ok }) => ok);
  };
  const found = await Promise.all(stack.services.map(isExposed));
  const exposed = stack.services.filter((_, index) => found[index]);
  if (exposed.length === 0) return undefined;
  const listen = exposed.length === 1 ? 'listens' : 'listen';
  const what = `${listWords(exposed)} ${listen} on every interface, so other machines might be able to connect.`;
  return `${what} Give your server the address in the environment variable HOST, along with PORT.`;
}
