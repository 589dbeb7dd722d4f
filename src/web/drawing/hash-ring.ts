import { createHash } from 'node:crypto';
import type { KeyRing } from '../../systems/display.ts';
import { escapeHtml } from './escape-html.ts';

/** Radii, in the drawing's own units. */
const RING = 84;
const WALK = 66;
const NODE_LABEL = 104;
const KEY_LABEL = 56;

/** Hashes are 32-bit numbers. */
const WHOLE = 2 ** 32;

/** A point on the ring: clockwise, from 0 to 1. */
interface Place {
  name: string;
  at: number;
}

export interface Ring {
  /** The nodes in the order of their colors. By default, those on the ring, sorted. */
  names?: readonly string[];
  /** Clockwise. */
  nodes: Place[];
  keys: Place[];
}

/** As in the solutions: the first 8 hex digits of SHA-256. */
export function placeOf(text: string): number {
  return Number.parseInt(createHash('sha256').update(text).digest('hex').slice(0, 8), 16) / WHOLE;
}

function ownerOf({ nodes }: Ring, at: number): Place {
  return nodes.find((node) => node.at >= at) ?? nodes[0]!;
}

/** What the drawing shows. */
export function ringWords(ring: Ring): string {
  const nodes = ring.nodes.map(({ name, at }) => `${name} at ${percentOf(at)}`);
  const keys = ring.keys.map(
    (key) => `${key.name} at ${percentOf(key.at)} belongs to ${ownerOf(ring, key.at).name}`,
  );
  return `Clockwise: ${nodes.join(', ')}. ${keys.join(', ')}.`;
}

function percentOf(at: number): string {
  return `${(at * 100).toFixed(1)}%`;
}

/**
 * A hash ring with one point per node, and an arrow from each key to its owner, as an SVG.
 * @param before arcs that have changed owners since this ring stand out
 */
export function ringDrawing(ring: Ring, before?: Ring): string {
  const names = ring.names ?? ring.nodes.map(({ name }) => name).sort();
  const arcs = ring.nodes.map(({ name, at }, index) => {
    const from = ring.nodes.at(index - 1)!.at;
    const moved = before && ownerOf(before, at).name !== name ? ' moved' : '';
    return `<path class="arc owner-${names.indexOf(name) + 1}${moved}" d="${arc(from, at, RING)}"/>`;
  });
  const nodes = ring.nodes.map(
    ({ name, at }) =>
      `<circle class="node" ${center(at, RING)} r="7"/>${label(at, NODE_LABEL, [name, percentOf(at)], `name owner-${names.indexOf(name) + 1}`)}`,
  );
  const keys = ring.keys.map(({ name, at }) => {
    const owner = ownerOf(ring, at).at;
    const walk = `<path class="walk" marker-end="url(#ring-arrow)" d="${arc(at, owner, WALK)}L${point(owner, RING - 9).join(' ')}"/>`;
    return `${walk}<circle class="key" ${center(at, WALK)} r="3.5"/>${label(at, KEY_LABEL, [name], 'key-name')}`;
  });
  return [
    `<svg viewBox="-160 -130 320 260" role="img" aria-label="${escapeHtml(ringWords(ring))}">`,
    '<defs><marker id="ring-arrow" viewBox="0 0 8 8" refX="5" refY="4" markerWidth="6" markerHeight="6" orient="auto"><path d="M0 0 8 4 0 8z"/></marker></defs>',
    `<path class="zero" d="M0 ${-RING - 8}v16"/><text class="zero" y="${-RING - 14}">0%</text>`,
    ...arcs,
    ...nodes,
    ...keys,
    '</svg>',
  ].join('\n');
}

/** A system's ring in HTML. Empty if it has no points. */
export function keyRingHtml({ names, points, keys }: KeyRing): string {
  if (points.length === 0) return '';
  const drawing = ringDrawing({
    names,
    nodes: points.map(({ hash, node }) => ({ name: node, at: hash / WHOLE })),
    keys: keys.map((key) => ({ name: key, at: placeOf(key) })),
  });
  return `<div class="rings">${drawing}</div>`;
}

function point(at: number, radius: number): [x: number, y: number] {
  const turn = at * 2 * Math.PI;
  return [round(Math.sin(turn) * radius), round(-Math.cos(turn) * radius)];
}

function center(at: number, radius: number): string {
  const [x, y] = point(at, radius);
  return `cx="${x}" cy="${y}"`;
}

function arc(from: number, to: number, radius: number): string {
  const length = (to - from + 1) % 1 || 1;
  return `M${point(from, radius).join(' ')}A${radius} ${radius} 0 ${length > 0.5 ? 1 : 0} 1 ${point(to, radius).join(' ')}`;
}

/** Lines of text beside a point, on the side that faces away from the ring. */
function label(at: number, radius: number, lines: readonly string[], kind: string): string {
  const [x, y] = point(at, radius);
  const outward = radius > RING ? x : -x;
  const side = outward > 0 ? 'start' : 'end';
  const anchor = Math.abs(outward) > 25 ? side : 'middle';
  const spans = lines.map(
    (line, index) => `<tspan x="${x}" dy="${index === 0 ? 0 : 14}">${escapeHtml(line)}</tspan>`,
  );
  return `<text class="${kind}" text-anchor="${anchor}" y="${y + 4}">${spans.join('')}</text>`;
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}
