import { type CheckContext, responseOf } from '../../src/verify/authoring.ts';
import { type RunningClients, startClients } from '../shared/clients.ts';
import { headersOf, KeyValues, pathOf } from './key-values.ts';

const SHORT_TIMEOUT_MS = 300;

/** Clients that number their requests, and repeat each one until it's done. */
export interface LedgerClients extends RunningClients {
  /** Expects that each request took effect once, in its client's order. Returns the number of requests. */
  expectOnce(): Promise<number>;
}

/**
 * Starts clients that append to one key. Each sends a request until one of the nodes says that it's done,
 * trying one node after another.
 *
 * @param pauseMs the pause between a client's requests
 */
export function startLedgerClients(
  context: CheckContext,
  nodes: readonly string[],
  clients: number,
  pauseMs = 0,
): LedgerClients {
  const mark = context.unique('client');
  const key = context.unique('ledger');
  /** The number of each client's last completed request. */
  const numbers = new Map<number, number>();
  async function append(client: number, n: number): Promise<boolean> {
    const request = (numbers.get(client) ?? 0) + 1;
    const node = nodes[n % nodes.length]!;
    const headers = headersOf({ client: `${mark}-${client}`, request });
    const options = { headers, timeoutMs: context.scaleTimeout(SHORT_TIMEOUT_MS) };
    const body = { append: `${client}.${request} ` };
    const { response } = await context.node(node).try('POST', pathOf(key), body, options);
    if (response)
      context.expectStatus(response, [200, 503, 504], `request ${request} of client ${client} at ${node}`);
    if (response?.status !== 200) return false;
    numbers.set(client, request);
    return true;
  }
  return {
    ...startClients(context, clients, 'requests succeed', append, pauseMs),
    async expectOnce() {
      const done = await new KeyValues(context).readWords(nodes[0]!, key);
      for (const [client, last] of numbers) {
        const own = done.filter((entry) => entry.startsWith(`${client}.`));
        const expected = Array.from({ length: last }, (_, n) => `${client}.${n + 1}`);
        // The last request was on its way when the clients were stopped, so it may have taken effect.
        const fits =
          own.slice(0, last).join() === expected.join() &&
          own.length <= last + 1 &&
          new Set(own).size === own.length;
        const wrong = [...expected, undefined].findIndex((text, n) => text !== own[n]);
        context.expect(fits, () => ({
          expected: `requests 1 to ${last} of client ${client} are in the ledger, each once and in order`,
          seen: own.join(' '),
          impact: "one client's numbered appends don't take effect exactly once and in order",
          shownBy: [
            responseOf(
              context.lastRequest(nodes[0]!, `GET ${pathOf(key)}`),
              wrong < 0 ? own.join(' ') : `${own[wrong] ?? 'nothing'} after ${own[wrong - 1] ?? 'the start'}`,
            ),
          ],
          about: { values: [client] },
        }));
      }
      return done.length;
    },
  };
}
