import type { CheckContext } from '../../src/verify/authoring.ts';

/** Some requests that are sent at about the same time. */
export interface Operation {
  /** The node that leads, if the system has a leader. */
  leader?: string;
  /** Sends them. Resolves when each has gotten a response or is certain to get none. */
  run: () => Promise<unknown>;
  /** Checks everything that a response has promised so far. Called after each power failure. */
  expectKept: () => Promise<void>;
}

/**
 * Repeats an operation, and cuts the power of all nodes after the first message that any of them sends, then after the
 * second, and so on, until it's over before the power fails. Every message is a promise, even one between two nodes. If
 * it's made an instant before the disk has confirmed the write, that's noticed here.
 * @param begin prepares the operation
 * @param most the last moment to try, if each repetition can have more messages than the one before
 * @returns how many times the power failed
 */
export async function failAfterEachMessage(
  context: CheckContext,
  nodes: readonly string[],
  begin: () => Promise<Operation>,
  most = Infinity,
): Promise<number> {
  for (let messages = 1; ; messages++) {
    const { run, expectKept } = await begin();
    const over = run();
    const isOver = await Promise.race([
      over.then(() => true),
      context.afterMessages(messages).then(() => false),
    ]);
    await Promise.all(nodes.map((node) => context.faults.kill(node)));
    await over;
    await Promise.all(nodes.map((node) => context.faults.restart(node)));
    await expectKept();
    if (isOver || messages === most) return messages;
  }
}

/** Longer than a node waits for a peer, so that messages are repeated while a sync is under way, ms. */
const SLOW_SYNC_MS = 1_000;

/**
 * Repeats an operation while only one node has a fast disk, each node in turn, and cuts the power as soon as it's over.
 * With equal disks, a copy that's counted too early is usually there by then.
 * @returns how many times the power failed
 */
export async function failWithSlowDisks(
  context: CheckContext,
  nodes: readonly string[],
  begin: () => Promise<Operation>,
): Promise<number> {
  for (const turn of nodes.keys()) {
    const { leader, run, expectKept } = await begin();
    // Turns are counted from the leader, or else the fast node could happen to lead every time.
    const fast = nodes[((leader ? nodes.indexOf(leader) : 0) + turn) % nodes.length];
    for (const node of nodes) context.virtual?.slowDisk(node, node === fast ? 0 : SLOW_SYNC_MS);
    await run();
    await Promise.all(nodes.map((node) => context.faults.kill(node)));
    for (const node of nodes) context.virtual?.slowDisk(node, 0);
    await Promise.all(nodes.map((node) => context.faults.restart(node)));
    await expectKept();
  }
  return nodes.length;
}
