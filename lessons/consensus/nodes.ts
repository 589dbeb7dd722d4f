/** How many nodes the Compose file starts: three, or five with its profile `five`. */
const CLUSTER_SIZE = (process.env.COMPOSE_PROFILES ?? '').split(',').includes('five') ? 5 : 3;

export const NODES: readonly string[] = Array.from({ length: CLUSTER_SIZE }, (_, n) => `node${n + 1}`);

/** The sizes of the deeper search. Small clusters are quick, and in one of three, every node matters. */
export const SIZES = [3, 4, 5, 3, 2, 3, 6];

/** More than half of all nodes. */
export const MAJORITY = Math.floor(CLUSTER_SIZE / 2) + 1;

/** All other nodes. */
export function without(...nodes: readonly string[]): string[] {
  return NODES.filter((node) => !nodes.includes(node));
}

/** Splits the other nodes: just enough to form a majority with this one, and the rest. */
export function divided(node: string): { needed: string[]; spare: string[] } {
  const others = without(node);
  return { needed: others.slice(0, MAJORITY - 1), spare: others.slice(MAJORITY - 1) };
}
