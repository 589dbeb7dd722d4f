import {
  CLIENT,
  type LogEvent,
  type MessageEvent,
  type NodeEvent,
  responseWords,
} from '../../systems/events.ts';
import type { Subject } from '../check.ts';
import { completeSubject, isSameMessage, relevanceTo } from './subject.ts';

/** A point or an arrow on the space-time diagram of a check. A message with a response has two rows. */
export interface TimelineRow {
  /** Epoch ms. */
  at: number;
  kind: 'message' | 'lost' | 'response' | 'fault' | 'note' | 'print';
  /** The ends of an arrow; a fault or note has at most `from`. */
  from?: string;
  to?: string;
  label: string;
  event: NodeEvent;
  /** Set on the row at which the promise broke, as far as dsc can tell. */
  decisive?: true;
  /** Set on rows that are there only because there was room. They're the first to go on a small screen. */
  isFiller?: true;
}

/** Nodes as lines, messages as arrows, the faults, and the moment when things went wrong. */
export interface Timeline {
  /** When the check began, epoch ms. */
  began: number;
  participants: string[];
  rows: TimelineRow[];
  /** The number of earlier rows that were left out. */
  earlier: number;
}

/** What a timeline is made from. The words of the failure aren't among it, so they can't change it. */
export interface TimelineSources {
  /** When the check began, epoch ms. */
  began: number;
  nodes: readonly string[];
  /** Everything that happened. Events of the same moment stay in this order. */
  events: readonly NodeEvent[];
  about?: Subject | undefined;
  /** Epoch ms at which the timeline ends. Default: now. */
  until?: number | undefined;
  /** Whether it's a run with random faults. Such a run goes on for a while after the damage is done. */
  isRandom?: boolean;
}

const MAX_ROWS = 24;
const MAX_FAULTS = 4;
const MAX_RANDOM_FAULTS = 8;
const MAX_WRITE_ROWS = 4;
const MAX_RELEVANT_ROWS = 12;

/** How many printed lines are shown: from the nodes that the failure is about, and from the others. */
const MAX_PRINTS = 12;
const MAX_OTHER_PRINTS = 3;

/**
 * How many of the check's latest GET requests are shown. Earlier ones only repeat that all was well, unless
 * they asked for something that the failure is about.
 */
const MAX_LOOKS = 2;

/** Builds the timeline that led to a failure: the last events, and earlier ones about its subject. */
export function buildTimeline(sources: TimelineSources): Timeline {
  const { began, nodes, until = Infinity, isRandom = false } = sources;
  const all = sources.events.filter(({ at }) => at <= until).sort((one, other) => one.at - other.at);
  const happened = all.filter((event) => !isPrint(event));
  const subject = completeSubject(sources.about, happened, nodes);
  const events = withoutOldLooks(happened, subject);
  const { essential, fillers } = chooseEvents(events, subject, isRandom);
  const rows = events
    .filter((event) => essential.has(event) || fillers.has(event))
    .flatMap(rowsOf)
    .map((row): TimelineRow => (fillers.has(row.event) ? { ...row, isFiller: true } : row))
    .sort(inOrder);
  const decisive = findDecisive(rows, subject);
  if (decisive) decisive.decisive = true;
  const earlier = countRows(events) - rows.length;
  rows.push(...choosePrints(all, subject).flatMap(rowsOf));
  rows.sort(inOrder);
  const seen = new Set(rows.flatMap((row) => [row.from ?? [], row.to ?? []].flat()));
  // Named clients, as in a chat, go side by side before the nodes.
  const named = [...seen].filter((name) => name !== CLIENT && !nodes.includes(name)).sort();
  const participants = [CLIENT, ...named, ...nodes].filter((name) => seen.has(name));
  return { began, participants, rows, earlier };
}

function choosePrints(events: readonly NodeEvent[], { nodes = [] }: Subject): NodeEvent[] {
  const prints = events.filter(isPrint);
  const others = prints.filter(({ node }) => !nodes.includes(node)).slice(-MAX_OTHER_PRINTS);
  const chosen = new Set([
    ...prints.filter(({ node }) => nodes.includes(node)).slice(-MAX_PRINTS),
    ...others,
  ]);
  return prints.filter((print) => chosen.has(print));
}

/** Leaves out the check's own GET requests, except for the latest ones, and the last of each that's relevant. */
function withoutOldLooks(events: readonly NodeEvent[], subject: Subject): NodeEvent[] {
  const relevance = relevanceTo(subject);
  const looks = events.filter(isLook).filter(isCall);
  const lastOfEach = new Map(looks.map((look) => [`${look.to} ${look.path}`, look]));
  const shown = new Set([
    ...looks.slice(-MAX_LOOKS),
    ...[...lastOfEach.values()].filter((look) => relevance(look) > 0),
    ...looks.filter((look) => isSameMessage(look, subject.message)),
  ]);
  return events.filter((event) => !isLook(event) || !isCall(event) || shown.has(event));
}

/**
 * The essential events are the faults that matter, those about the subject, the check's last call, and the last
 * change of state at one of the subject's nodes. The newest of the others fill the remaining room, routine
 * messages last.
 */
function chooseEvents(events: readonly NodeEvent[], subject: Subject, isRandom: boolean) {
  const lastLooks = new Map(events.filter(isLook).map((look) => [look.path, look]));
  const eventful = events.filter(
    (event) =>
      event.type !== 'message' || (!event.routine && (!isLook(event) || lastLooks.get(event.path) === event)),
  );
  const relevant = [
    ...chooseRelevant(eventful, subject),
    ...events.filter((event) => isSameMessage(event, subject.message)),
  ];
  const lastCall = events.filter(isCall).slice(-1);
  const lastState = events
    .filter((event) => event.type === 'log' && event.trace === 'state' && subject.nodes?.includes(event.node))
    .slice(-1);
  const essential = new Set([
    ...chooseFaults(events, subject, isRandom),
    ...relevant,
    ...lastCall,
    ...lastState,
  ]);
  const relevantAt = relevant.flatMap(rowsOf).map(({ at }) => at);
  const endsAt = isRandom && relevant.length > 0 ? Math.max(...relevantAt) : Infinity;
  const fillers = new Set<NodeEvent>();
  for (const pool of [eventful, events]) {
    const others = pool.filter((event) => !essential.has(event) && !fillers.has(event) && event.at <= endsAt);
    for (const event of lastOf(others, MAX_ROWS - countRows([...essential, ...fillers]))) fillers.add(event);
  }
  return { essential, fillers };
}

/** The last faults of the subject's nodes. A random run has been shrunk to the faults it needs, so any can matter. */
function chooseFaults(events: readonly NodeEvent[], { nodes = [] }: Subject, isRandom: boolean): NodeEvent[] {
  const faults = events.filter((event) => event.type === 'note').filter(({ kind }) => kind === 'fault');
  const accused = faults.filter(({ node }) => nodes.includes(node)).slice(-MAX_FAULTS);
  const others = isRandom ? faults.filter((fault) => !accused.includes(fault)) : [];
  return [...accused, ...lastOf(others, MAX_RANDOM_FAULTS - accused.length)];
}

/** The events that have the most in common with the subject. */
function chooseRelevant(events: readonly NodeEvent[], subject: Subject): NodeEvent[] {
  const relevance = relevanceTo(subject);
  const relevant = events
    .map((event) => ({ event, score: relevance(event) }))
    .filter(({ score }) => score > 0)
    .sort((one, other) => one.score - other.score)
    .map(({ event }) => event);
  // A check that waits for a value reads it again and again. That must not crowd out the writes.
  const writes = lastOf(relevant.filter(isWrite), MAX_WRITE_ROWS);
  const others = relevant.filter((event) => !writes.includes(event));
  return [...writes, ...lastOf(others, MAX_RELEVANT_ROWS)];
}

/** The last row of the subject's message, or else of the most relevant events, or else of what one of its nodes did. */
function findDecisive(rows: readonly TimelineRow[], subject: Subject): TimelineRow | undefined {
  const relevance = relevanceTo(subject);
  const highest = Math.max(1, ...rows.map(({ event }) => relevance(event)));
  const signs = [
    ({ event }: TimelineRow) => isSameMessage(event, subject.message),
    ({ event }: TimelineRow) => relevance(event) === highest,
    ({ event }: TimelineRow) => event.type !== 'message' && subject.nodes?.includes(event.node),
    ({ from }: TimelineRow) => subject.nodes?.includes(from),
  ];
  return signs.map((sign) => rows.findLast(sign)).find((row) => row !== undefined) ?? rows.at(-1);
}

/** The last events that fit in this many rows. */
function lastOf(events: readonly NodeEvent[], rows: number): NodeEvent[] {
  let room = rows;
  const firstLeftOut = events.findLastIndex((event) => {
    room -= countRows([event]);
    return room < 0;
  });
  return events.slice(firstLeftOut + 1);
}

function countRows(events: readonly NodeEvent[]): number {
  return events.length + events.filter((event) => event.type === 'message' && endOf(event) !== null).length;
}

/** When a message's second row is, epoch ms; null if it has none. */
function endOf({ outcome, sentAt, deliveredAt, respondedAt, returnedAt }: MessageEvent): number | null {
  return returnedAt ?? respondedAt ?? (outcome === 'response-lost' ? (deliveredAt ?? sentAt) : null);
}

function rowsOf(event: NodeEvent): TimelineRow[] {
  const { at } = event;
  if (event.type !== 'message') {
    const kind = event.type === 'note' ? event.kind : isPrint(event) ? 'print' : 'note';
    return [{ at, kind, ...(event.node && { from: event.node }), label: event.text, event }];
  }
  const { from, to, faults } = event;
  const isLost = event.deliveredAt === null && event.outcome !== 'waiting';
  const label = faults.length > 0 ? `${event.label} (${faults.join(', ')})` : event.label;
  const request: TimelineRow = { at, kind: isLost ? 'lost' : 'message', from, to, label, event };
  const endedAt = endOf(event);
  if (endedAt === null) return [request];
  const kind = event.returnedAt === null || event.status === null ? 'lost' : 'response';
  return [request, { at: endedAt, kind, from: to, to: from, label: responseWords(event), event }];
}

/** Sorts by time. Within the same millisecond, kills and restarts come after everything else. */
function inOrder(one: TimelineRow, other: TimelineRow): number {
  const isLate = ({ event }: TimelineRow) =>
    Number(event.type === 'note' && (event.isRestart ?? event.fault?.kind === 'kill'));
  return one.at - other.at || isLate(one) - isLate(other);
}

/** Whether it's a line that a node printed for people. */
function isPrint(event: NodeEvent): event is LogEvent & { trace?: never } {
  return event.type === 'log' && event.trace === undefined;
}

/** Whether it's one of the check's own requests. */
function isCall(event: NodeEvent): boolean {
  return event.type === 'message' && event.from === CLIENT;
}

/** Whether it's a request that only reads something. */
function isLook(event: NodeEvent): event is MessageEvent & { method: 'GET' } {
  return event.type === 'message' && event.method === 'GET';
}

/** Whether it's a write by the check. */
export function isWrite(event: NodeEvent): boolean {
  return isCall(event) && !isLook(event);
}
