import { createHash } from 'node:crypto';

/** The contract's hash: the first 8 hex digits of SHA-256 as an unsigned 32-bit integer. */
function hash(text: string): number {
  return Number.parseInt(createHash('sha256').update(text).digest('hex').slice(0, 8), 16);
}

/** The points of these nodes, clockwise. */
export function ringPoints(nodes: readonly string[], vnodes: number): { hash: number; node: string }[] {
  return nodes
    .flatMap((node) => Array.from({ length: vnodes }, (_, i) => ({ hash: hash(`${node}#${i}`), node })))
    .sort((a, b) => a.hash - b.hash);
}

/**
 * The contract's rule, implemented again, because the checker doesn't trust the code it checks.
 * @param vnodes points per node
 * @returns a function that gives the first `replicas` distinct nodes clockwise from a key
 */
export function ringRule(
  nodes: readonly string[],
  { vnodes, replicas }: { vnodes: number; replicas: number },
): (key: string) => string[] {
  const points = ringPoints(nodes, vnodes);
  return (key) => {
    const at = hash(key);
    const start = points.findIndex((point) => point.hash >= at);
    const clockwise = start === -1 ? points : [...points.slice(start), ...points.slice(0, start)];
    return [...new Set(clockwise.map(({ node }) => node))].slice(0, replicas);
  };
}
