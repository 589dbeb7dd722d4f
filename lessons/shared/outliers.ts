import { isDeepStrictEqual } from 'node:util';

/**
 * The nodes whose values differ from the most common one. If no value is the most common, that's all of them.
 * @param values one for each node
 */
export function outliers(nodes: readonly string[], values: readonly unknown[]): string[] {
  const counts = values.map((value) => values.filter((other) => isDeepStrictEqual(other, value)).length);
  const rare = nodes.filter((_, n) => counts[n]! < Math.max(...counts));
  return rare.length > 0 ? rare : [...nodes];
}
