import type { StartingNode } from './explain-failure.ts';
import { NodeDidNotStart } from './node-did-not-start.ts';
import { findOlderImage } from './older-image.ts';
import { refusedByMachine } from './refused-by-machine.ts';
import type { StartFailure } from './start-failure.ts';
import { waitUntilReady } from './wait-until-ready.ts';

/** The minimum time to wait for the other nodes after one has failed to start, ms. */
const OTHERS_WITHIN_MS = 1_000;

/** What `waitForNodes` needs to know and do. */
export interface Starts {
  /** The node as it was most recently started. */
  node: (name: string) => Promise<StartingNode>;
  /** Starts a node again if another program has taken its port. @returns whether it did */
  moveIfPortIsLost: (name: string) => Promise<boolean>;
}

/**
 * Waits until all these nodes respond correctly to GET /health.
 * @param signal stops waiting, and makes this throw the signal's reason
 * @throws NodeDidNotStart with every node that doesn't respond, or UserError if the machine or the image is at fault
 */
export async function waitForNodes(
  names: readonly string[],
  starts: Starts,
  signal?: AbortSignal,
): Promise<void> {
  const began = performance.now();
  const enough = new AbortController();
  const failures: StartFailure[] = [];
  const waiting = names.map(async (name) => {
    const wait = async () => waitUntilReady(await starts.node(name), signal, enough.signal);
    let failure = await wait();
    while (failure && (await starts.moveIfPortIsLost(name))) failure = await wait();
    if (!failure) return;
    failures.push(failure);
    // The others usually fail for the same reason at about the same time, or later on a busy machine.
    const othersWithinMs = Math.max(OTHERS_WITHIN_MS, performance.now() - began);
    setTimeout(() => enough.abort(), othersWithinMs).unref();
  });
  // An error is thrown only once nothing is waiting anymore.
  await Promise.allSettled(waiting);
  await Promise.all(waiting);
  failures.sort((a, b) => names.indexOf(a.node) - names.indexOf(b.node));
  for (const failure of failures) {
    const { node, error } = failure;
    const { runtime, service, output } = await starts.node(node);
    const printed = await output();
    const refusal = refusedByMachine(node, printed);
    if (refusal) throw refusal;
    const problem = (await runtime.imageProblems?.(service, printed))?.find(({ isCause }) => isCause);
    if (problem) throw problem;
    const older = error && (await findOlderImage(runtime, node, error));
    if (older) failure.fix = [error.fix, older.why, older.next].filter(Boolean).join(' ');
  }
  if (failures.length > 0) throw new NodeDidNotStart(failures);
}
