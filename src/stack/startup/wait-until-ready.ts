import { setTimeout as pause } from 'node:timers/promises';
import { askHealth, type Health } from '../health.ts';
import type { ListenAddress } from '../runtime.ts';
import { explainExit, explainTrouble, type StartingNode, type Trouble } from './explain-failure.ts';
import { floodOf } from './flood.ts';
import type { StartFailure } from './start-failure.ts';

/** How long to wait for a node's first response on an idle machine, ms. */
export const READY_WITHIN_MS = 20_000;

/** How long to keep trying when a node responds incorrectly or listens elsewhere, on an idle machine, ms. */
const TROUBLE_FOR_MS = 2_000;

/** How long to wait for each response on an idle machine, ms. */
const RESPONSE_WITHIN_MS = 1_000;

/** How often to inspect a node that isn't responding, ms. */
const INSPECT_EVERY_MS = 1_000;

/** When to start measuring how much a node prints, ms. Healthy nodes are ready by then. */
const FLOOD_AFTER_MS = 2_000;

const WRONG_RESPONSE = 'is running, but its response to GET /health is wrong';

/**
 * How many health requests to send for each check of the process. Asking the engine is slower than asking the
 * node.
 */
const REQUESTS_PER_POLL = 5;

/**
 * Waits until a started node responds correctly to GET /health.
 * @param signal stops waiting, and makes this throw the signal's reason
 * @param enough stops waiting without a result
 * @returns why the node didn't start, or undefined if it did
 */
export async function waitUntilReady(
  node: StartingNode,
  signal: AbortSignal | undefined,
  enough: AbortSignal,
): Promise<StartFailure | undefined> {
  const { runtime, service } = node;
  const began = performance.now();
  let inspectAt = began + INSPECT_EVERY_MS;
  /** How slow the machine was at each inspection. All limits grow with the average. */
  const samples: number[] = [];
  let slowness = 1;
  let trouble: Trouble | undefined;
  /** When the trouble started. */
  let since = 0;
  for (let requests = 1; !enough.aborted; requests++) {
    const health = await ask(node, Math.round(RESPONSE_WITHIN_MS * slowness));
    if (health.ok) return undefined;
    signal?.throwIfAborted();
    const state = requests % REQUESTS_PER_POLL === 0 && (await runtime.state(service.name));
    if (state && (state.status === 'exited' || state.status === 'absent')) return explainExit(node, state);
    const now = performance.now();
    const before = trouble;
    if (health.responded) trouble ??= { what: WRONG_RESPONSE };
    if (now > inspectAt) {
      trouble = await inspect(node, health.responded, now - began);
      samples.push(runtime.slowness?.() ?? 1);
      slowness = samples.reduce((sum, sample) => sum + sample) / samples.length;
      inspectAt = performance.now() + INSPECT_EVERY_MS;
    }
    if (!before) since = now;
    const isHopeless = trouble && now - since > TROUBLE_FOR_MS * slowness;
    if (isHopeless || now - began > READY_WITHIN_MS * slowness) {
      return explainTrouble(
        node,
        health,
        trouble ?? (health.responded ? { what: WRONG_RESPONSE } : undefined),
      );
    }
    await pause(25);
  }
  return undefined;
}

/** Requests /health, and makes sure that the response isn't from a program that took the node's port. */
async function ask({ runtime, service, url }: StartingNode, withinMs: number): Promise<Health> {
  const health = await askHealth(url, withinMs, service.environment.CLUSTER_ID);
  // The engine itself holds a container's port.
  if (!health.ok || runtime.name === 'docker') return health;
  const addresses = await runtime.listening(service.name);
  const isNode = addresses ? addresses.length > 0 : (await runtime.state(service.name)).status === 'running';
  return isNode ? health : { ok: false, responded: false, reason: 'another program responded' };
}

/** Finds out what's wrong with a running node. Undefined if it might only need more time. */
async function inspect(
  { runtime, service, configured }: StartingNode,
  responded: boolean,
  ms: number,
): Promise<Trouble | undefined> {
  const addresses = await runtime.listening(service.name);
  const asTold = addresses?.some((address) => reaches(address, configured));
  if (addresses && addresses.length > 0 && !asTold) return { what: "isn't listening where it was told to" };
  // If the node isn't listening, the response came from another program on its port. The node will notice
  // that.
  if (responded) return addresses && !asTold ? undefined : { what: WRONG_RESPONSE };
  const flood = ms > FLOOD_AFTER_MS && (await floodOf(runtime, service.name));
  if (!flood) return undefined;
  return { what: "is printing nonstop, and isn't responding", detail: `It prints ${flood}.` };
}

function reaches(address: string, { host, port }: ListenAddress): boolean {
  return [host, '0.0.0.0', '[::]'].some((each) => address === `${each}:${port}`);
}
