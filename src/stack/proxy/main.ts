/**
 * The proxy between a stack's nodes: a proxy for each directed link, and an API that injects faults. It runs
 * as a process or in a container that has only Node, and outlives the dsc command that started it.
 */
import { once } from 'node:events';
import type { Server } from 'node:http';
import { createControl } from './control.ts';
import { Network } from './network.ts';
import { PORT_TAKEN, type ProxyConfig } from './protocol.ts';
import { createProxy } from './proxy.ts';

const FAILED = 1;

/** Where the random numbers start, until dsc sets another seed. */
const SEED = 1;

process.on('SIGTERM', () => process.exit(0));

await start(JSON.parse(process.env.PROXY_CONFIG!));

/** Starts the control API last, so that all links are open once it responds. */
async function start({ control, links }: ProxyConfig): Promise<void> {
  const network = new Network(links, SEED);
  const proxies = links.map((link) => listen(createProxy(link, network), link.listenHost, link.listenPort));
  await Promise.all(proxies);
  await listen(createControl(network, control.token), control.listenHost, control.listenPort);
}

async function listen(server: Server, host: string, port: number): Promise<void> {
  server.listen(port, host);
  try {
    await once(server, 'listening');
  } catch (error) {
    const taken = (error as NodeJS.ErrnoException).code === 'EADDRINUSE';
    const why = taken ? 'the port is taken' : error;
    console.error(`the proxy can't listen on ${host}:${port}: ${why}`);
    process.exit(taken ? PORT_TAKEN : FAILED);
  }
}
