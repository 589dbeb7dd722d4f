import type { CallOptions, NodeResponse, Trial } from '../../src/verify/check.ts';
import type { Acknowledged } from '../shared/acknowledged.ts';
import { brief } from '../shared/brief.ts';
import { type RunningClients, startClients } from '../shared/clients.ts';
import { NODES } from './nodes.ts';

/** The node that acknowledged a command, and how long that took, ms. */
export interface Acknowledgement extends Acknowledged {
  node: string;
  ms: number;
}

/**
 * Sends a command until one of these nodes, which must be a majority that can communicate, acknowledges it.
 * If a node doesn't lead, the command goes to the node that it names.
 *
 * @param believed the leader, as far as the check knows
 */
export async function command(
  trial: Trial,
  believed: string,
  key: string,
  value: unknown,
  among: readonly string[] = NODES,
): Promise<Acknowledgement> {
  let node = believed;
  let seen = 'nothing';
  return trial.eventually(
    `POST /command is acknowledged by ${among.join(' or ')}`,
    async () => {
      const response = await tryCommand(trial, node, key, value);
      if (response?.status === 200) {
        const what = `POST /command at ${node}, which leads,`;
        return { ...readAcknowledged(trial, response, key, value, what), node, ms: response.ms };
      }
      seen = `${node} responded with ${response ? `${response.status} ${brief(response.body)}` : 'nothing'}`;
      const leaderHint = response?.status === 421 ? response.body?.leader : undefined;
      node = among.includes(leaderHint) ? leaderHint : among[(among.indexOf(node) + 1) % among.length]!;
      return undefined;
    },
    { seen: () => seen, damage: `a client's write of ${key} is never acknowledged, however often it tries` },
  );
}

/** Sends a command that may be refused. Returns undefined if there's no response. */
export async function tryCommand(
  trial: Trial,
  node: string,
  key: string,
  value: unknown,
  options?: CallOptions,
): Promise<NodeResponse | undefined> {
  const { response } = await trial.node(node).try('POST', '/command', { key, value }, options);
  if (response) trial.expectStatus(response, [200, 421, 503, 504], `POST /command at ${node}`);
  return response;
}

function readAcknowledged(
  trial: Trial,
  { body }: NodeResponse,
  key: string,
  value: unknown,
  what: string,
): Acknowledged {
  trial.expect(Number.isInteger(body?.index) && Number.isInteger(body.term), {
    expected: `${what} returns the index and term of its entry, both whole numbers`,
    seen: brief(body),
  });
  return { key, value, index: body.index, term: body.term };
}

/** Clients that send commands until they are stopped, each with a new key. */
export interface CommandClients extends RunningClients {
  readonly acknowledged: readonly Acknowledged[];
}

/**
 * Starts clients that send one command after another to the node they believe leads. A refusal (421, 503), a
 * "maybe" (504) and silence are fine here; any other response breaks the promise.
 *
 * @param options pauseMs: the pause between a client's commands (default: 0); timeoutMs: how long it waits
 * for a response
 */
export function startCommandClients(
  trial: Trial,
  nodes: readonly string[],
  clients: number,
  { pauseMs = 0, ...options }: { pauseMs?: number; timeoutMs?: number } = {},
): CommandClients {
  const acknowledged: Acknowledged[] = [];
  let believed: string | undefined;
  async function send(client: number, n: number): Promise<boolean> {
    const node = believed ?? nodes[(client + n) % nodes.length]!;
    const key = trial.unique('c');
    const response = await tryCommand(trial, node, key, key, options);
    if (response?.status === 200) {
      acknowledged.push(readAcknowledged(trial, response, key, key, `POST /command at ${node}`));
      believed = node;
      return true;
    }
    const leaderHint = response?.status === 421 ? response.body?.leader : undefined;
    believed = nodes.includes(leaderHint) ? leaderHint : undefined;
    return false;
  }
  return { acknowledged, ...startClients(trial, clients, 'commands are acknowledged', send, pauseMs) };
}
