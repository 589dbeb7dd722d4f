import type { CheckContext } from '../../src/verify/authoring.ts';

/** Kills all of these nodes at once, and then starts them again. Only what's on disk survives. */
export async function killAll(context: CheckContext, nodes: readonly string[]): Promise<void> {
  await Promise.all(nodes.map((node) => context.faults.kill(node)));
  await Promise.all(nodes.map((node) => context.faults.restart(node)));
}
