/** dsc tells a local process to listen on 127.0.0.1, but can't make it. So it stops one that listens elsewhere, too. */
import { networkInterfaces } from 'node:os';
import { openAddresses } from '../port-probes.ts';
import type { Runtime } from '../runtime.ts';
import { NodeDidNotStart } from './node-did-not-start.ts';

/** How long to wait at each address, ms. A firewall might never refuse the connection. */
const WITHIN_MS = 500;

/** On Linux and Windows, this reaches a server that listens on every interface, even while there's no network. */
const OTHER_LOOPBACK = '127.0.0.2';

const EXPOSED = {
  what: 'was stopped, because it listens on every interface',
  detail: 'Other machines might have been able to connect.',
  fix: 'Give your server the address in the environment variable HOST, along with PORT.',
  isExposed: true,
} as const;

/** What the guard needs to know and do. */
export interface GuardedNodes {
  runtime: Runtime;
  url(name: string): string;
  start(name: string): Promise<void>;
  stop(name: string): Promise<void>;
}

/** Looks at one stack's processes after each start, for as long as one command runs. */
export class ExposureGuard {
  /** Whether it has stopped a node for listening in the wrong place. */
  hasStoppedServer = false;
  readonly #nodes: GuardedNodes;
  /** URLs that have been checked. Checking one again could take `WITHIN_MS`. */
  readonly #trusted = new Set<string>();

  constructor(nodes: GuardedNodes) {
    this.#nodes = nodes;
  }

  /**
   * @param ready settles once these nodes respond, or have failed to
   * @throws NodeDidNotStart if one listens on every interface; otherwise, what `ready` does
   */
  async afterStart(names: readonly string[], ready: Promise<void>): Promise<void> {
    const { runtime, url } = this.#nodes;
    try {
      await ready.finally(() => this.#stopExposed(names));
    } catch (error) {
      if (!(error instanceof NodeDidNotStart)) throw error;
      for (const name of names) if (await isAstray(runtime, name, url(name))) await this.#stop(name);
      throw error;
    }
    for (const name of names) this.#trusted.add(url(name));
  }

  async #stopExposed(names: readonly string[]): Promise<void> {
    const { runtime, url, start } = this.#nodes;
    const unknown = names.filter((name) => !this.#trusted.has(url(name)));
    const found = await Promise.all(unknown.map((name) => killIfExposed(runtime, name, url(name))));
    const exposed = unknown.filter((_, index) => found[index] === 'exposed');
    if (exposed.length > 0) {
      // The others run the same code, but might not be listening yet.
      for (const name of names) await this.#stop(name);
      throw new NodeDidNotStart(exposed.map((node) => ({ node, ...EXPOSED })));
    }
    for (const name of unknown.filter((_, index) => found[index] === 'other-program')) {
      this.#trusted.add(url(name));
      await start(name);
    }
  }

  #stop(name: string): Promise<void> {
    this.hasStoppedServer = true;
    return this.#nodes.stop(name);
  }
}

/**
 * Kills a node if its port is open at the machine's other addresses. This sends no request, because a server that's half
 * written is exposed, too.
 * @returns `other-program` if the kill closes none of them. On a Mac, a node can share its port with another program.
 */
export async function killIfExposed(
  runtime: Pick<Runtime, 'kill'>,
  node: string,
  url: string,
): Promise<'private' | 'exposed' | 'other-program'> {
  const open = await openAt(otherAddresses(), url);
  if (open.length === 0) return 'private';
  await runtime.kill(node);
  return (await openAt(open, url)).length === open.length ? 'other-program' : 'exposed';
}

/** Whether a node is running, but doesn't listen where it should. It might then be exposed on a port of its own. */
async function isAstray(runtime: Runtime, node: string, url: string): Promise<boolean> {
  const { status } = await runtime.state(node);
  return status === 'running' && (await openAt([new URL(url).hostname], url)).length === 0;
}

/** The machine's addresses besides 127.0.0.1. Link-local ones are left out, because they need an interface's name. */
function otherAddresses(): string[] {
  const addresses = Object.values(networkInterfaces()).flatMap((list) => list ?? []);
  const outside = addresses.filter(({ internal, scopeid }) => !internal && !scopeid);
  return [OTHER_LOOPBACK, ...outside.map(({ address }) => address)];
}

function openAt(hosts: readonly string[], url: string): Promise<string[]> {
  return openAddresses(hosts, Number(new URL(url).port), WITHIN_MS);
}
