import { type ClusterModel, stateWords } from '../../observe/model/cluster-model.ts';
import { areWired, isBroken, signOf } from '../../observe/model/node-sign.ts';
import type { NodeView } from '../../observe/model/node-view.ts';
import { isViolatedAt, shorten, type TimerView, type Violation } from '../../systems/display.ts';
import { roleWords } from '../../systems/probe.ts';
import { systemOf } from '../../systems/systems.ts';
import { escapeHtml } from './escape-html.ts';
import { type Leg, legsAt } from './legs.ts';

/** Distances in the picture, CSS px. */
const LARGEST_RADIUS = 156;
export const NODE_RADIUS = 40;
const TIMER_RADIUS = 47;
const CUT_RADIUS = 53;
export const CLIENT_RADIUS = 27;
export const MARGIN = CUT_RADIUS + 3;

/** How far messages keep from the middle of their line, so that those in opposite directions don't meet. */
const ASIDE = 11;

/** The width of a letter in a message, on average. */
const LETTER = 6.6;

/** How many characters a line in a circle can have. */
const LONGEST_LINE = 13;

/** Where the name of a node is in its circle, by the number of lines below it. */
const NAME_Y = [5, -3, -9, -17];

/** A cross on the edge of a node's circle. */
const VIOLATION_BADGE = '<circle cx="33" cy="-30" r="13"/><path d="m28-35 10 10m-10 0 10-10"/>';

export type Point = readonly [x: number, y: number];

export interface RingOptions {
  /** Epoch ms. */
  now: number;
  /** The name of the place for clients, which is in the middle. Undefined if there are none. */
  client?: string | undefined;
  /** How much room there is, px. */
  width?: number;
  /** If it's set, the circle is flattened to this height, px. */
  height?: number;
  /** By default, the messages that are on their way. */
  legs?: readonly Leg[];
  /** The nodes that these are about get a mark. */
  violations?: readonly Violation[];
}

/** The nodes in a circle, their timers, and the messages between them, as an SVG. */
export function ringSvg(
  model: ClusterModel,
  { now, client, width = 460, height, legs = legsAt(model.messages, now), violations = [] }: RingOptions,
): string {
  const radius = Math.min(LARGEST_RADIUS, width / 2 - MARGIN);
  const circle = placesOf(model.nodes, client, radius);
  const places = height === undefined ? circle : flattened(circle, height);
  const size = [2 * (radius + MARGIN), Math.max(...[...places.values()].map(([, y]) => y)) + MARGIN].map(
    round,
  );
  const timers = new Map(model.timers.map((timer) => [timer.node, timer]));
  const parts = [
    ...wires(model, places),
    ...model.nodes.map((node) => nodeSvg(model, node, places.get(node.name)!, timers.get(node.name), now)),
    ...model.nodes
      .filter(({ name }) => isViolatedAt(violations, name))
      .map(({ name }) => group(VIOLATION_BADGE, places.get(name)!, 'violation')),
    ...(client ? [group(CIRCLE(CLIENT_RADIUS) + text(client, 4), places.get(client)!, 'client')] : []),
    ...legs.map((leg) => legSvg(leg, places, [client])),
  ];
  return `<svg class="cluster-ring" viewBox="0 0 ${size.join(' ')}" width="${size[0]}" role="img" aria-label="${escapeHtml(describe(model))}">${parts.join('')}</svg>`;
}

/** What the picture shows, for readers who can't see it. */
export function describe(model: ClusterModel): string {
  return `${model.nodes.map((node) => [node.name, ...nodeWords(model, node)].join(' ')).join(', ')}.`;
}

/** What matters about a node, in a few short lines that fit its circle. */
export function nodeWords({ view, messages, marks }: ClusterModel, node: NodeView): string[] {
  if (node.isPlayed) return ['played', 'by dsc'];
  const state = node.status === 'running' && node.responds ? [] : [stateWords(node)];
  // A recording has no view, but its nodes might have roles.
  if (!view) return state.length > 0 || node.role === undefined ? state : roleWords(node);
  const exitedAt = marks.findLast((mark) => mark.node === node.name && mark.kind === 'exited')?.at ?? 0;
  return systemOf(view).nodeWords(view, node, { state, exitedAt, messages });
}

function placesOf(
  nodes: readonly NodeView[],
  client: string | undefined,
  radius: number,
): Map<string, Point> {
  const x = radius + MARGIN;
  const y = radius + MARGIN;
  const places = new Map<string, Point>(client ? [[client, [x, y]]] : []);
  for (const [at, { name }] of nodes.entries()) {
    const angle = (2 * Math.PI * at) / nodes.length - Math.PI / 2;
    places.set(name, [x + radius * Math.cos(angle), y + radius * Math.sin(angle)]);
  }
  return places;
}

/** Two nodes would be on top of each other, so they go side by side. */
function flattened(places: ReadonlyMap<string, Point>, height: number): Map<string, Point> {
  const lowest = Math.max(...[...places.values()].map(([, y]) => y));
  const scale = (height - 2 * MARGIN) / (lowest - MARGIN || 1);
  const flatten = ([x, y]: Point): Point =>
    places.size === 2 ? [y, MARGIN] : [x, MARGIN + (y - MARGIN) * scale];
  return new Map([...places].map(([name, place]) => [name, flatten(place)]));
}

/** A line between any two nodes that send each other messages. If a message can't pass, it's dotted. */
export function wires(
  { cluster, nodes, faults }: ClusterModel,
  places: ReadonlyMap<string, Point>,
): string[] {
  return nodes.flatMap((one, at) =>
    nodes.slice(at + 1).flatMap((other) => {
      if (!areWired(one, other, cluster)) return [];
      const [x1, y1] = places.get(one.name)!;
      const [x2, y2] = places.get(other.name)!;
      return `<path class="wire${isBroken(one, other, faults) ? ' broken' : ''}" d="M${round(x1)} ${round(y1)}L${round(x2)} ${round(y2)}"/>`;
    }),
  );
}

export function nodeSvg(
  model: ClusterModel,
  node: NodeView,
  place: Point,
  timer: TimerView | undefined,
  now: number,
): string {
  const { role, cut } = signOf(node, model.faults);
  const description = nodeWords(model, node);
  const lines = [
    text(node.name, NAME_Y[description.length]!, 'name'),
    ...description.map((line, at) => textInCircle(line, NAME_Y[description.length]! + 16 + 14 * at)),
  ];
  const parts = [
    CIRCLE(NODE_RADIUS),
    role === 'dead' ? '<path class="cross" d="M-28-28 28 28M-28 28 28-28"/>' : '',
    cut ? CIRCLE(CUT_RADIUS, 'cut') : '',
    timer ? timerSvg((timer.at - now) / timer.maxMs) : '',
    ...lines,
  ];
  return group(parts.join(''), place, `node ${role}`);
}

/** A line of a node's words. If it's too long for the circle at that height, it's cut off, and then squeezed. */
function textInCircle(line: string, y: number): string {
  const words = shorten(line, LONGEST_LINE);
  const room = 2 * Math.sqrt(NODE_RADIUS ** 2 - y ** 2) - 4;
  if (widthOf(words) <= room) return text(words, y);
  return `<text y="${y}" textLength="${round(room)}" lengthAdjust="spacingAndGlyphs">${escapeHtml(words)}</text>`;
}

/** An estimate, px, because pictures are also drawn without a browser. */
function widthOf(words: string): number {
  const count = (letters: RegExp) => words.match(letters)?.length ?? 0;
  return LETTER * (words.length + 0.8 * count(/[mwMW@%]|[^ -~]/g) - 0.4 * count(/[fijlrt.: ]/g));
}

/** An arc that gets shorter until the timer fires. @param left 0..1 */
function timerSvg(left: number): string {
  const angle = 2 * Math.PI * Math.min(0.9999, Math.max(0, left));
  const x = TIMER_RADIUS * Math.sin(angle);
  const y = -TIMER_RADIUS * Math.cos(angle);
  const arc = `M0-${TIMER_RADIUS}A${TIMER_RADIUS} ${TIMER_RADIUS} 0 ${angle > Math.PI ? 1 : 0} 1 ${round(x)} ${round(y)}`;
  return `${CIRCLE(TIMER_RADIUS, 'track')}<path class="timer" d="${arc}"/>`;
}

export function legSvg(
  { from, to, kind, text: words, progress }: Leg,
  places: ReadonlyMap<string, Point>,
  clients: readonly (string | undefined)[],
): string {
  const start = places.get(from);
  const end = places.get(to);
  if (!start || !end) return '';
  const dx = end[0] - start[0];
  const dy = end[1] - start[1];
  const length = Math.hypot(dx, dy);
  const ux = dx / length;
  const uy = dy / length;
  const edge = (name: string) => (clients.includes(name) ? CLIENT_RADIUS : NODE_RADIUS);
  const room = length - edge(from) - edge(to);
  const width = widthOf(words) + 16;
  // A moving label keeps a margin, so that it doesn't cover a node's name. A third of the path is always left to move on.
  const clear = words ? Math.min((Math.abs(ux) * width + Math.abs(uy) * 20) / 2, room / 3) : 0;
  const way = edge(from) + clear + progress * (room - 2 * clear);
  const place: Point = [start[0] + ux * way - uy * ASIDE, start[1] + uy * way + ux * ASIDE];
  if (kind === 'lost') return group('<path d="M-6-6 6 6M-6 6 6-6"/>', place, 'message lost');
  const shape = words
    ? `<rect x="${round(-width / 2)}" y="-10" width="${round(width)}" height="20" rx="10"/>${text(words, 4)}`
    : CIRCLE(4.5);
  return group(shape, place, `message ${kind}`);
}

export const CIRCLE = (radius: number, name?: string) =>
  `<circle${name ? ` class="${name}"` : ''} r="${radius}"/>`;

export function text(words: string, y: number, name?: string): string {
  return `<text${name ? ` class="${name}"` : ''} y="${y}">${escapeHtml(words)}</text>`;
}

export function group(content: string, [x, y]: Point, name: string): string {
  return `<g class="${name}" transform="translate(${round(x)} ${round(y)})">${content}</g>`;
}

export function round(length: number): number {
  return Math.round(length * 10) / 10;
}
