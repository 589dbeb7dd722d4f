import type { RingView } from '../../systems/store/ring.ts';
import { placeOf, ringDrawing } from './ring-drawing.ts';

/** Hashes are 32-bit numbers. */
const WHOLE = 2 ** 32;

/**
 * The ring with the keys that the nodes hold, in HTML. Empty if every node owns every key, because then the ring makes no
 * difference. It's meant for nodes with a single point.
 */
export function hashRingHtml({ replicas = 1, points, nodes }: RingView): string {
  if (points.length === 0 || replicas >= nodes.length) return '';
  const keys = new Set(nodes.flatMap(({ held = [] }) => held.map(({ key }) => key)));
  const drawing = ringDrawing({
    names: nodes.map(({ name }) => name),
    nodes: points.map(({ hash, node }) => ({ name: node, at: hash / WHOLE })),
    keys: [...keys].map((key) => ({ name: key, at: placeOf(key) })),
  });
  return `<div class="rings">${drawing}</div>`;
}
