import { randomInt } from 'node:crypto';
import { rethrowIfBug } from '../machine/bugs.ts';
import { UserError } from '../machine/user-error.ts';
import { until } from '../machine/wait.ts';
import type { Service } from './compose/model.ts';
import { portIsFree } from './port-probes.ts';
import { reservedPorts } from './registry.ts';
import type { NodeState, Placement, RuntimeName } from './runtime.ts';

/**
 * How long a port can stay taken after its node has ended, in ms. Colima and Rancher Desktop look for ports that they
 * can stop forwarding only every 3 s.
 */
const GIVEN_BACK_WITHIN_MS = { process: 1_000, docker: 5_000, simulated: 0 };

/** Whether the port of a node that has ended is free again. If not, another program has taken it. */
export async function portIsGivenBack(port: number, runtime: RuntimeName = 'process'): Promise<boolean> {
  const free = until(() => portIsFree(port), {
    withinMs: GIVEN_BACK_WITHIN_MS[runtime],
    what: `port ${port}`,
  });
  return (await free.catch(rethrowIfBug)) ?? false;
}

/**
 * Whether another program has taken the port of a node that's down. That program's responses say nothing
 * about the node, which gets a new port the next time it starts.
 * @param url the node's URL
 */
export async function portIsLost(url: string, { status }: NodeState, runtime: RuntimeName): Promise<boolean> {
  const { hostname, port } = new URL(url);
  const isDown = status === 'exited' || status === 'absent';
  return isDown && hostname === '127.0.0.1' && !(await portIsGivenBack(Number(port), runtime));
}

/** Whether a new stack can use this port: it's free, and not reserved for a dead node of another stack. */
export async function portIsAvailable(port: number): Promise<boolean> {
  return !(await reservedPorts()).has(port) && (await portIsFree(port));
}

/**
 * Ports that no system assigns to outgoing connections (Linux starts at 32768, others at 49152). Otherwise a
 * connection could take a dead node's port, and the node couldn't restart.
 */
const DEFAULT_RANGE = '20000-31999';

/** Each port is handed out only once: a dead node's port looks free, but the node will need it again. */
const given = new Set<number>();

/**
 * Finds distinct free TCP ports on `host`, in the range from DSC_PORTS (default: `20000-31999`). Another
 * program can still take one of them later.
 * @throws UserError `bad-ports`, `no-free-port`
 */
export async function freePorts(count: number, host = '127.0.0.1'): Promise<number[]> {
  const [first, last] = portRange(process.env.DSC_PORTS || DEFAULT_RANGE);
  const reserved = await reservedPorts();
  const ports: number[] = [];
  for (let tries = 0; ports.length < count; tries++) {
    if (tries > 10 * (last - first + 1)) {
      throw new UserError(`No free port was found between ${first} and ${last}.`, {
        code: 'no-free-port',
        fix: 'Set DSC_PORTS to another range, for example 40000-49999.',
      });
    }
    const port = randomInt(first, last + 1);
    if (given.has(port) || reserved.has(port) || !(await portIsFree(port, host))) continue;
    given.add(port);
    ports.push(port);
  }
  return ports;
}

/**
 * Chooses a port on this machine for each service: the one in the Compose file if it's available, or else any
 * free port.
 * @returns each service's port, and the ports that had to change
 */
export async function choosePorts(
  services: readonly Service[],
  isAvailable: (port: number) => boolean | Promise<boolean> = portIsAvailable,
): Promise<{ chosen: [service: string, port: number][]; moved: Placement['moved'] }> {
  const spare = await freePorts(services.length);
  const chosen: [string, number][] = [];
  const moved: Placement['moved'] = [];
  for (const [index, { name, ports }] of services.entries()) {
    const wanted = ports[0]?.host;
    const got = wanted && (await isAvailable(wanted)) ? wanted : spare[index]!;
    chosen.push([name, got]);
    if (wanted && got !== wanted) moved.push({ service: name, wanted, got });
  }
  return { chosen, moved };
}

function portRange(text: string): [first: number, last: number] {
  const [, first = 0, last = 0] = (/^(\d+)-(\d+)$/.exec(text) ?? []).map(Number);
  if (first >= 1024 && first <= last && last <= 65_535) return [first, last];
  throw new UserError(`DSC_PORTS is "${text}", which isn't a range of ports.`, {
    code: 'bad-ports',
    why: 'It must be two numbers from 1024 to 65535 with a hyphen between them.',
    fix: `Unset it, or use a range such as DSC_PORTS=${DEFAULT_RANGE}.`,
  });
}
