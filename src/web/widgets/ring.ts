import type { RingPoint } from '../../systems/display.ts';
import { shape } from './dom.ts';

const RADIUS = 78;
/** The number of possible hashes, which have 32 bits. */
const WHOLE = 2 ** 32;
/** Yellow and red have other meanings. */
const COLORS = ['--dsc-accent', '--number', '--string'];

/**
 * Draws the hash ring, with an arc for each point, in its owner's color and circle.
 * @param names the nodes, from the inner circle to the outer one
 */
export function ringDrawing(points: readonly RingPoint[], names: readonly string[]): SVGElement {
  const svg = shape('svg', { viewBox: '-110 -95 220 190', class: 'ui-ring', 'aria-hidden': 'true' });
  svg.append(shape('circle', { r: RADIUS }));
  for (const [at, { hash, node }] of points.entries()) {
    const owner = names.indexOf(node);
    const d = arcOf(points.at(at - 1)!.hash, hash, RADIUS - 14 + owner * 9);
    svg.append(shape('path', { d, fill: 'none', 'stroke-width': 7, stroke: colorOf(owner) }));
  }
  for (const [at, name] of names.entries()) {
    const y = (at - (names.length - 1) / 2) * 14 + 4;
    const label = shape('text', { y, style: `fill: ${colorOf(at)}` });
    label.textContent = `${['inner', 'middle', 'outer'][at] ?? ''} ${name}`;
    svg.append(label);
  }
  return svg;
}

function colorOf(owner: number): string {
  return `var(${COLORS[owner % COLORS.length]})`;
}

function arcOf(from: number, to: number, radius: number): string {
  const place = (hash: number) => {
    const turn = (hash / WHOLE) * 2 * Math.PI - Math.PI / 2;
    return `${(Math.cos(turn) * radius).toFixed(1)} ${(Math.sin(turn) * radius).toFixed(1)}`;
  };
  const large = (to - from + WHOLE) % WHOLE > WHOLE / 2 ? 1 : 0;
  return `M${place(from)} A${radius} ${radius} 0 ${large} 1 ${place(to)}`;
}
