import { fitsContainers } from '../../machine/system.ts';
import { type Environment, readClientConfig } from './client-config.ts';

/** How a build's RUN lines reach the network, as options for the engine. */
export interface BuildNetwork {
  /** `HTTP_PROXY` and its relatives. Docker keeps these out of the image, and changing them rebuilds nothing. */
  buildargs: Record<string, string>;
  networkmode?: 'host' | 'none';
}

/** The host in a proxy's URL, if it's this machine. In a container, that name would mean the container. */
const LOOPBACK = /(?<=^|\/\/|@)(localhost|127(\.\d+){3}|\[::1\])(?=:\d+\/?$|\/?$)/;

/**
 * Uses the proxy in Docker's `config.json`, or else the one in the environment.
 * @param engineUrl see `EngineAddress`
 */
export async function buildNetwork(engineUrl: string, environment: Environment): Promise<BuildNetwork> {
  if (environment.DSC_OFFLINE) return { buildargs: {}, networkmode: 'none' };
  const { proxies } = await readClientConfig(environment);
  const configured = proxies?.[engineUrl] ?? proxies?.default;
  const network: BuildNetwork = { buildargs: {} };
  for (const kind of ['http', 'https', 'all', 'no']) {
    const name = `${kind}_proxy`;
    let value = configured
      ? configured[`${kind}Proxy`]
      : environment[name] || environment[name.toUpperCase()];
    if (!value) continue;
    if (kind !== 'no' && LOOPBACK.test(value)) {
      // Except on Linux, the engine runs in a virtual machine, which has its own name for this one.
      if (fitsContainers) network.networkmode = 'host';
      else value = value.replace(LOOPBACK, 'host.docker.internal');
    }
    network.buildargs[name] = value;
    network.buildargs[name.toUpperCase()] = value;
  }
  return network;
}
