import type { Trial } from '../../src/verify/authoring.ts';

/** Kills all of these nodes at once, and then starts them again. Only what's on disk survives. */
export async function killAll(trial: Trial, nodes: readonly string[]): Promise<void> {
  await Promise.all(nodes.map((node) => trial.faults.kill(node)));
  await Promise.all(nodes.map((node) => trial.faults.restart(node)));
}
