import { randomBytes } from 'node:crypto';
import type { ComposeModel } from '../compose/model.ts';
import type { NamedLink } from '../links.ts';
import { choosePorts, freePorts, portIsAvailable } from '../ports.ts';
import type { Placement } from '../runtime.ts';
import type { DockerEngine } from './engine.ts';

/** Ports in the proxy's container: the control API, and the first link. */
const CONTROL_PORT = 7000;
const FIRST_LINK_PORT = 7001;

/**
 * Chooses addresses for the nodes and the proxy. Uses the host ports from the Compose file if they're free.
 * @param own host ports of this project's containers, which the new containers can take over
 */
export async function placeInDocker(
  engine: DockerEngine,
  model: ComposeModel,
  named: readonly NamedLink[],
  own: ReadonlySet<number>,
): Promise<Placement> {
  // Another machine's ports can't be tested from here. Starting the nodes will show whether they're free.
  const isAvailable = (port: number) => own.has(port) || !engine.isLocal || portIsAvailable(port);
  const { chosen, moved } = await choosePorts(model.services, isAvailable);
  const nodes = Object.fromEntries(chosen.map(([name, port]) => [name, hostUrl(engine, port)]));
  const [controlPort = 0] = await freePorts(1);
  const links = named.map(({ from, to, port }, index) => {
    const listenPort = FIRST_LINK_PORT + index;
    const url = `http://dsc-proxy:${listenPort}`;
    return { from, to, target: `http://${to}:${port}`, listenHost: '0.0.0.0', listenPort, url };
  });
  const control = {
    url: hostUrl(engine, controlPort),
    listenHost: '0.0.0.0',
    listenPort: CONTROL_PORT,
    token: randomBytes(16).toString('hex'),
  };
  return { nodes, links, control, moved };
}

/** The URL of a published port. */
export function hostUrl(engine: DockerEngine, port: number): string {
  return `http://${engine.host}:${port}`;
}

/**
 * The address to publish ports on: loopback, unless the engine is on another machine.
 */
export function publishAddress(engine: DockerEngine): string {
  return engine.isLocal ? '127.0.0.1' : '0.0.0.0';
}
