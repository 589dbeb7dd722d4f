import {
  type CallOptions,
  type CheckContext,
  CLIENT,
  lookAt,
  type NodeResponse,
  type Step,
} from '../../src/verify/authoring.ts';
import { type Acknowledged, expectInLog } from '../shared/acknowledged.ts';
import { brief } from '../shared/brief.ts';
import { type RunningClients, startClients } from '../shared/clients.ts';
import { padded, timeoutOf } from '../shared/swarm.ts';
import type { LogEntry } from './messages.ts';
import { NODES } from './nodes.ts';

/** More than the 64 KiB that many buffers hold. */
const MAX_VALUE_BYTES = 70_000;
/** A node can name a leader that's silent. A client gives up on it after this many ms. */
const SHORT_TIMEOUT_MS = 1_000;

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
  context: CheckContext,
  believed: string,
  key: string,
  value: unknown,
  among: readonly string[] = NODES,
): Promise<Acknowledgement> {
  let node = believed;
  let seen = 'nothing';
  /** The attempt to show. A 421 only names the leader, so it never replaces an earlier attempt. */
  let failed: Step;
  return context.eventually(
    `POST /command is acknowledged by ${among.join(' or ')}`,
    async () => {
      const response = await tryCommand(context, node, key, value);
      if (response?.status === 200) {
        const what = `POST /command at ${node}, which leads,`;
        return { ...readAcknowledged(context, response, key, value, what), node, ms: response.ms };
      }
      if (!failed || response?.status !== 421) {
        failed = context.lastRequest(node, 'POST /command', JSON.stringify(key));
        seen = `${node} responded with ${response ? `${response.status} ${brief(response.body)}` : 'nothing'}`;
      }
      const leaderHint = response?.status === 421 ? response.body?.leader : undefined;
      node = among.includes(leaderHint) ? leaderHint : among[(among.indexOf(node) + 1) % among.length]!;
      return undefined;
    },
    {
      seen: () => seen,
      impact: `a client's write of ${key} still isn't acknowledged, although it keeps trying`,
      shownBy: () => [failed, lookAt(CLIENT, `gives up on ${key}`)],
    },
  );
}

/** Sends a command that may be refused. Returns undefined if there's no response. */
export async function tryCommand(
  context: CheckContext,
  node: string,
  key: string,
  value: unknown,
  options?: CallOptions,
): Promise<NodeResponse | undefined> {
  const { response } = await context.node(node).try('POST', '/command', { key, value }, options);
  if (response) context.expectStatus(response, [200, 421, 503, 504], `POST /command at ${node}`);
  return response;
}

function readAcknowledged(
  context: CheckContext,
  response: NodeResponse,
  key: string,
  value: unknown,
  what: string,
): Acknowledged {
  const { body } = response;
  context.expect(Number.isInteger(body?.index) && Number.isInteger(body.term), {
    expected: `${what} returns the index and term of its entry, both whole numbers`,
    seen: brief(body),
    shownBy: [response],
  });
  return { key, value, index: body.index, term: body.term, step: response };
}

/** Clients that send commands until they are stopped, each with a new key. */
export interface CommandClients extends RunningClients {
  readonly acknowledged: readonly Acknowledged[];
  /** Sends one more command to this node, and then to the leader that it names. Returns whether it's acknowledged. */
  sendVia(node: string): Promise<boolean>;
  /** Expects a whole log to have every acknowledged command once, no refused one, and the others at most once. */
  expectLog(log: readonly LogEntry[]): void;
}

/**
 * Starts clients that send one command after another to the node they believe leads. A refusal (421, 503), a
 * "maybe" (504) and silence are fine here; any other response fails the check.
 *
 * @param options pauseMs: the pause between a client's commands (default: 0); timeoutMs: how long it waits
 * for a response
 */
export function startCommandClients(
  context: CheckContext,
  nodes: readonly string[],
  clients: number,
  { pauseMs = 0, timeoutMs }: { pauseMs?: number; timeoutMs?: number } = {},
): CommandClients {
  const acknowledged: Acknowledged[] = [];
  const refused = new Map<unknown, NodeResponse>();
  /** @returns whether the command was acknowledged, and which node leads according to the response */
  async function sendTo(node: string, options?: CallOptions): Promise<{ isDone: boolean; leader?: string }> {
    const key = context.unique('c');
    const value = padded(context, key, MAX_VALUE_BYTES);
    const response = await tryCommand(context, node, key, value, options);
    if (response?.status === 200) {
      acknowledged.push(readAcknowledged(context, response, key, value, `POST /command at ${node}`));
      return { isDone: true, leader: node };
    }
    if (response && response.status !== 504) refused.set(key, response);
    const leader = response?.status === 421 ? response.body?.leader : undefined;
    return { isDone: false, ...(nodes.includes(leader) && { leader }) };
  }
  let believed: string | undefined;
  async function send(client: number, n: number): Promise<boolean> {
    const options = timeoutMs ? { timeoutMs: timeoutOf(context, timeoutMs) } : {};
    const { isDone, leader } = await sendTo(believed ?? nodes[(client + n) % nodes.length]!, options);
    believed = leader;
    return isDone;
  }
  return {
    acknowledged,
    ...startClients(context, clients, 'commands are acknowledged', send, pauseMs),
    async sendVia(node) {
      const options = { timeoutMs: context.scaleTimeout(SHORT_TIMEOUT_MS) };
      const { isDone, leader } = await sendTo(node, options);
      return isDone || (leader !== undefined && (await sendTo(leader, options)).isDone);
    },
    expectLog(log) {
      expectInLog(context, acknowledged, log, 'all logs');
      const written = log.filter(({ command }) => command);
      for (const [key, entries] of Map.groupBy(written, ({ command }) => command?.key)) {
        const refusal = refused.get(key);
        const what = refusal ? 'was refused' : 'was sent once';
        const place = `entry ${entries.map(({ index }) => index).join(' and ')}`;
        context.expect(entries.length === 1 && !refusal, () => ({
          expected: `the command for ${key}, which ${what}, is ${refusal ? 'not in the log' : 'in the log at most once'}`,
          seen: `it's ${place}`,
          impact: `the command for ${key} ${what}, but ends up in the log as ${place}`,
          shownBy: [...(refusal ? [refusal] : []), lookAt(CLIENT, `finds ${key} as ${place}`)],
          about: { values: [key] },
          conclusive: true,
        }));
      }
    },
  };
}
