import type { ClusterModel } from '../../observe/model/cluster-model.ts';
import type { FaultView } from '../../observe/model/events.ts';
import { isIsolated } from '../../observe/model/node-sign.ts';
import type { Person } from '../../systems/display.ts';
import { systemOf } from '../../systems/systems.ts';
import { escapeHtml } from './escape-html.ts';
import { type Leg, legsAt } from './legs.ts';
import {
  CIRCLE,
  CLIENT_RADIUS,
  describe,
  group,
  legSvg,
  MARGIN,
  nodeSvg,
  type Point,
  type RingOptions,
  round,
  text,
  wires,
} from './ring.ts';

/** Distances in the picture, CSS px. */
const LARGEST_WIDTH = 400;
const CONNECTION = 132;
const CUT_RADIUS = CLIENT_RADIUS + 6;
const BETWEEN_PEOPLE = 2 * CLIENT_RADIUS + 10;

/** Messages on the same line are drawn as one if they're closer than this, 0..1. */
const TOGETHER = 0.02;

export interface PeopleOptions extends RingOptions {
  /** The node that each person is connected to. */
  people: Readonly<Record<string, string>>;
  /** The people whose connections are known to be gone, where the system's view doesn't say so. */
  disconnected?: readonly string[];
}

/** What has been done to a person's program. It isn't a node, so the model doesn't know its status. */
export interface PersonSign {
  isPaused: boolean;
  /** Whether nothing that it sends gets anywhere. */
  isCut: boolean;
}

/**
 * The symbol for a person in the chat.
 * @param faults the faults in force
 */
export function personSign(name: string, faults: readonly FaultView[]): PersonSign {
  const isPaused = faults.some(({ kind, nodes }) => kind === 'pause' && nodes[0] === name);
  return { isPaused, isCut: isPaused || isIsolated(name, faults) };
}

/** The people who use the nodes, if the system knows of any. */
export function peopleIn({ view }: ClusterModel): Person[] {
  return (view && systemOf(view).people?.(view)) ?? [];
}

/** The nodes side by side, the people who are connected to them, and the messages between them all, as an SVG. */
export function peopleSvg(
  model: ClusterModel,
  {
    now,
    people,
    disconnected = [],
    width = LARGEST_WIDTH,
    legs = legsAt(model.messages, now),
  }: PeopleOptions,
): string {
  const places = placesOf(model, people, Math.min(width, LARGEST_WIDTH));
  const bottom = Math.max(...[...places.values()].map(([, y]) => y));
  const size = [Math.min(width, LARGEST_WIDTH), bottom + MARGIN];
  const names = Object.keys(people);
  const parts = [
    ...wires(model, places),
    ...names.map((name) =>
      connectionSvg(
        disconnected.includes(name) || isOffline(model, name),
        places.get(name)!,
        places.get(people[name]!)!,
      ),
    ),
    ...model.nodes.map((node) => nodeSvg(model, node, places.get(node.name)!, undefined, now)),
    ...names.map((name) => personSvg(name, places.get(name)!, model.faults)),
    ...together(legs).map((leg) => legSvg(leg, places, names)),
  ];
  return `<svg class="cluster-ring" viewBox="0 0 ${size.join(' ')}" width="${size[0]}" role="img" aria-label="${escapeHtml(describe(model))}">${parts.join('')}</svg>`;
}

/** The first person at a node is above it, the second one below, and so on. */
function placesOf(
  { nodes }: ClusterModel,
  people: PeopleOptions['people'],
  width: number,
): Map<string, Point> {
  const places = new Map<string, Point>();
  const y = CONNECTION + CUT_RADIUS + 2;
  for (const [at, { name }] of nodes.entries()) {
    const x = nodes.length === 1 ? width / 2 : MARGIN + (at * (width - 2 * MARGIN)) / (nodes.length - 1);
    places.set(name, [x, y]);
    const own = Object.keys(people).filter((person) => people[person] === name);
    const rows = [own.filter((_, at) => at % 2 === 0), own.filter((_, at) => at % 2 === 1)];
    for (const [row, people] of rows.entries()) {
      for (const [at, person] of people.entries()) {
        const aside = (at - (people.length - 1) / 2) * BETWEEN_PEOPLE;
        places.set(person, [x + aside, y + (row === 0 ? -1 : 1) * CONNECTION]);
      }
    }
  }
  return places;
}

/** Whether a person's connection is gone, or nothing can pass. */
function isOffline(model: ClusterModel, name: string): boolean {
  const known = peopleIn(model).find((person) => person.name === name);
  return (known && known.state !== 'connected') || personSign(name, model.faults).isCut;
}

/** A person's connection. If it's broken, it's dotted. */
function connectionSvg(isBroken: boolean, from: Point, to: Point): string {
  return `<path class="wire${isBroken ? ' broken' : ''}" d="M${from.map(round).join(' ')}L${to.map(round).join(' ')}"/>`;
}

function personSvg(name: string, place: Point, faults: readonly FaultView[]): string {
  const { isPaused, isCut } = personSign(name, faults);
  const words = isPaused ? [text(name, 0), text('paused', 13)] : [text(name, 4)];
  return group(
    [CIRCLE(CLIENT_RADIUS), isCut ? CIRCLE(CUT_RADIUS, 'cut') : '', ...words].join(''),
    place,
    'client',
  );
}

/** What's sent together arrives together, so it's drawn as one message. */
function together(legs: readonly Leg[]): Leg[] {
  const merged: Leg[] = [];
  for (const leg of legs) {
    const { from, to, kind, progress } = leg;
    const isSame = (other: Leg) => other.from === from && other.to === to && other.kind === kind;
    const same = merged.find((other) => isSame(other) && Math.abs(other.progress - progress) < TOGETHER);
    if (same) same.text = [same.text, leg.text].filter(Boolean).join(', ');
    else merged.push({ ...leg });
  }
  return merged;
}
