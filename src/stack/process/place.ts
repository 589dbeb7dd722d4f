import { randomBytes } from 'node:crypto';
import type { ComposeModel } from '../compose/model.ts';
import type { NamedLink } from '../links.ts';
import { choosePorts, freePorts } from '../ports.ts';
import { proxyClient } from '../proxy/client.ts';
import type { Link, Placement } from '../runtime.ts';

export const LOOPBACK = '127.0.0.1';

/** Chooses addresses for the nodes and the proxy. Uses the ports from the Compose file if they're free. */
export async function placeProcesses(model: ComposeModel, named: readonly NamedLink[]): Promise<Placement> {
  const { chosen, moved } = await choosePorts(model.services);
  const nodes = Object.fromEntries(chosen.map(([name, port]) => [name, `http://${LOOPBACK}:${port}`]));
  const links = named.map(({ from, to }) => ({ from, to, target: nodes[to]! }));
  return { nodes, moved, ...(await placeProxy(links)) };
}

/** Chooses free ports for the proxy's control API and for each link. */
export async function placeProxy(
  links: readonly Pick<Link, 'from' | 'to' | 'target'>[],
): Promise<Pick<Placement, 'links' | 'control'>> {
  const [controlPort = 0, ...ports] = await freePorts(links.length + 1);
  const listener = (listenPort: number) => ({
    url: `http://${LOOPBACK}:${listenPort}`,
    listenHost: LOOPBACK,
    listenPort,
  });
  return {
    links: links.map(({ from, to, target }, index) => ({ from, to, target, ...listener(ports[index]!) })),
    control: { ...listener(controlPort), token: randomBytes(16).toString('hex') },
  };
}

/** Moves a node to another port, because its own is taken. Its peers don't notice, because they connect to the proxy. */
export async function moveProcess(service: string, placement: Placement): Promise<void> {
  const [got = 0] = await freePorts(1);
  const url = `http://${LOOPBACK}:${got}`;
  placement.moved.push({ service, wanted: Number(new URL(placement.nodes[service]!).port), got });
  placement.nodes[service] = url;
  for (const link of placement.links) if (link.to === service) link.target = url;
  const { control } = placement;
  if (control) await proxyClient(control).retarget(service, url);
}
