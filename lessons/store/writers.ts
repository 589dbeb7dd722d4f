import type { CheckContext } from '../../src/verify/authoring.ts';
import type { Acknowledged } from '../shared/acknowledged.ts';
import { type RunningClients, startClients } from '../shared/clients.ts';
import { pathOf } from './key-values.ts';

/** Clients that write until they are stopped, each time to a new key. */
export interface Writers extends RunningClients {
  readonly acknowledged: readonly Acknowledged[];
}

/**
 * Starts clients that write one key after another, at all of these nodes. A refusal (503), a "maybe" (504)
 * and silence are fine here; any other response fails the check.
 *
 * @param options pauseMs: the pause between a client's writes (default: 0); timeoutMs: how long it waits for
 * a response
 */
export function startWriters(
  context: CheckContext,
  nodes: readonly string[],
  clients: number,
  { pauseMs = 0, ...options }: { pauseMs?: number; timeoutMs?: number } = {},
): Writers {
  const acknowledged: Acknowledged[] = [];
  async function write(client: number, n: number): Promise<boolean> {
    const node = nodes[(client + n) % nodes.length]!;
    const key = context.unique('w');
    const { response } = await context.node(node).try('PUT', pathOf(key), { value: key }, options);
    if (!response) return false;
    context.expectStatus(response, [200, 503, 504], `PUT /${key} at ${node}`);
    if (response.status === 200)
      acknowledged.push({ key, value: key, index: response.body?.version, step: response });
    return response.status === 200;
  }
  return { acknowledged, ...startClients(context, clients, 'writes are acknowledged', write, pauseMs) };
}
