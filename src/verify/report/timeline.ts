import { briefFields, isObject, readBody } from '../../systems/bodies.ts';
import {
  CLIENT,
  FRAME,
  isOverdue,
  isPending,
  type LogEvent,
  type MessageEvent,
  type NodeEvent,
  peerLabel,
  responseWords,
} from '../../systems/events.ts';
import { Streaks, withCount } from '../../systems/streaks.ts';
import type { Subject } from '../check.ts';
import type { Bar } from '../linearizability/explain.ts';
import { clientName } from '../linearizability/history.ts';
import { type FoundStep, findSteps, type Step } from './steps.ts';
import { completeSubject, relevanceTo } from './subject.ts';

/** A point or an arrow on the space-time diagram of a check. A message with a response has two rows. */
export interface TimelineRow {
  /** Epoch ms. */
  at: number;
  kind: 'message' | 'lost' | 'response' | 'fault' | 'note' | 'print';
  /** The ends of an arrow; a fault or note has at most `from`. */
  from?: string;
  to?: string;
  label: string;
  /** For a narrow screen: a label that begins with the fields that matter. */
  shortLabel?: string;
  event: NodeEvent;
  /** If the failure repeated on its link: how often. The row is the last one, and its labels have the count. */
  count?: number;
  /** Set on the row at which the property broke, if the check has named one. */
  decisive?: true;
  /** Set on the rows of the steps that the check has named. They're never left out. */
  isProof?: true;
  /** Set on the check's last requests, which stay on a small screen, but aren't marked. */
  isKept?: true;
  /** Set on rows that are there only because there was room. They're the first to go on a small screen. */
  isFiller?: true;
  /** How many rows were left out between the previous one and this one. */
  skipped?: number;
}

/** Nodes as lines, messages as arrows, the faults, and the moment when things went wrong. */
export interface Timeline {
  /** When the check began, epoch ms. */
  began: number;
  participants: string[];
  /** The fake peers: participants that dsc played in place of the learner's nodes. */
  played?: string[];
  rows: TimelineRow[];
  /** How many rows were left out before the first one. */
  earlier: number;
}

/** The input for a timeline. It has none of the failure's text, so rewording a failure can't change the timeline. */
export interface TimelineSources {
  /** When the check began, epoch ms. */
  began: number;
  nodes: readonly string[];
  /** Everything that happened. Events of the same moment stay in this order. */
  events: readonly NodeEvent[];
  /** The nodes that the check didn't start, or killed to take their place. If one sends or responds, dsc played it. */
  stopped?: readonly string[];
  /** Those of them that dsc played, even if no row shows that. */
  fakePeers?: ReadonlySet<string>;
  /** The topics of messages that appear only if they're among the steps. */
  hiddenTopics?: readonly string[];
  about?: Subject | undefined;
  /** The steps that prove the failure. The timeline ends with them. */
  shownBy?: readonly Step[] | undefined;
  /** Operations that contradict each other. If there are any, they take the place of `about`. */
  history?: readonly Bar[] | undefined;
}

/** Faults don't count, because all of them are shown. */
const MAX_ROWS = 24;
/** How many of the last requests that dsc sent as a peer stay on a small screen. */
const MAX_PEER_REQUESTS = 2;
/** Each named client needs a lane, which takes room from the labels. */
const MAX_CLIENTS = 3;
const MAX_WRITE_ROWS = 6;
const MAX_RELEVANT_ROWS = 12;

/** How many printed lines are shown: from the nodes that the failure is about, and from the others. */
const MAX_PRINTS = 12;
const MAX_OTHER_PRINTS = 3;

/**
 * How many of the check's latest GET requests are shown. Earlier ones only repeat that all was well, unless
 * they asked for something that the failure is about.
 */
const MAX_POLLS = 2;

/** Builds the timeline that led to a failure: the faults, the events about its subject, and the last of the others. */
export function buildTimeline(sources: TimelineSources): Timeline {
  const { began, nodes, history = [], stopped = [], hiddenTopics = [], shownBy = [] } = sources;
  const steps = findSteps(shownBy, sources.events.toSorted(byTime));
  const named = steps.map(({ event }) => event);
  const proof = proofRows(steps);
  const until = proof.length > 0 ? Math.max(...proof.map(({ at }) => at)) : Infinity;
  const isHidden = (event: NodeEvent) => event.type === 'message' && hiddenTopics.includes(event.topic);
  const all = [...new Set([...sources.events, ...named])]
    .filter((event) => named.includes(event) || (event.at <= until && !isHidden(event)))
    .sort(byTime);
  const happened = all.filter((event) => !isPrint(event));
  const subject = completeSubject(sources.about, named, happened, nodes);
  const others =
    history.length > 0 ? rowsOfHistory(happened, history) : rowsAbout(happened, named, subject, sources);
  const chosen = [...proof, ...others.filter(({ at }) => at <= until)].map((row) => withClient(row, history));
  const gapped = withGaps(chosen, happened.flatMap(rowsOf).sort(inOrder));
  const rows = [
    ...gapped.rows.map((row) => asPlayed(row, stopped)),
    ...choosePrints(all, subject).flatMap(rowsOf),
  ];
  rows.sort(inOrder);
  addShortLabels(rows);
  putDecidingFieldsFirst(rows);
  const seen = new Set(rows.flatMap((row) => [row.from ?? [], row.to ?? []].flat()));
  // Named clients, as in a chat, go side by side before the nodes.
  const clients = [...seen].filter((name) => name !== CLIENT && !nodes.includes(name)).sort();
  const participants = [CLIENT, ...clients, ...nodes].filter((name) => seen.has(name));
  const isHeard = (node: string) =>
    rows.some(({ from, kind }) => from === node && (kind === 'message' || kind === 'response'));
  const played = stopped.filter((node) => sources.fakePeers?.has(node) || isHeard(node));
  return { began, participants, ...(played.length > 0 && { played }), rows, earlier: gapped.earlier };
}

/**
 * Counts what's missing before each of the shown rows, including the gaps that `all` already has.
 * @returns the shown rows in the order of `all`. Of two that stand for the same row, the first counts
 */
export function withGaps(
  shown: readonly TimelineRow[],
  all: readonly TimelineRow[],
): Pick<Timeline, 'rows' | 'earlier'> {
  const byEvent = Map.groupBy(shown, ({ event }) => event);
  const rows: TimelineRow[] = [];
  let earlier = 0;
  let missing = 0;
  for (const { event, kind, from, skipped = 0 } of all) {
    const row = byEvent.get(event)?.find((each) => each.kind === kind && each.from === from);
    missing += skipped;
    if (!row) {
      missing += 1;
      continue;
    }
    const { skipped: _, ...plain } = row;
    if (rows.length === 0) earlier = missing;
    rows.push(rows.length > 0 && missing > 0 ? { ...plain, skipped: missing } : plain);
    missing = 0;
  }
  return { rows, earlier };
}

/** The rows of the steps that a check has named. The last one is where the property broke. */
function proofRows(steps: readonly FoundStep[]): TimelineRow[] {
  const rows = steps.flatMap(({ event, half, shows }) => {
    const own = rowsOf(event).slice(0, half === 'request' ? 1 : 2);
    const last = own.at(-1)!;
    if (shows && event.type === 'message') {
      const isResponse = own.length === 2;
      last.label = `${isResponse ? event.status : event.topic} (${shows})`;
    }
    return own.map((row): TimelineRow => ({ ...row, isProof: true }));
  });
  // If a step is named twice, its last mention has to count, and `withGaps` takes the first of two equal rows.
  return rows
    .map((row, n): TimelineRow => (n === rows.length - 1 ? { ...row, decisive: true } : row))
    .reverse();
}

/** The faults, the events about the subject, and the last of the others. */
function rowsAbout(
  happened: readonly NodeEvent[],
  named: readonly NodeEvent[],
  subject: Subject,
  { nodes, stopped = [] }: TimelineSources,
): TimelineRow[] {
  const events = withoutBystanders(withoutOldPolls(happened, subject), named, subject, nodes);
  const { essential, fillers, counts } = chooseEvents(
    events.filter((event) => !isFault(event)),
    named,
    subject,
  );
  const rows = events
    .filter((event) => isFault(event) || essential.has(event) || fillers.has(event))
    .flatMap(rowsOf);
  const fromPeers = events.filter((event) => peerBehind(event, stopped)).slice(-MAX_PEER_REQUESTS);
  const lastCall = named.length > 0 ? [] : events.filter(isCall).slice(-1);
  for (const row of rows) {
    if ([...fromPeers, ...lastCall].includes(row.event)) row.isKept = true;
    else if (fillers.has(row.event)) row.isFiller = true;
    const count = counts.get(row.event) ?? 1;
    if (count > 1) Object.assign(row, { count, label: withCount(row.label, count) });
  }
  return rows;
}

/** The operations that contradict each other, and the faults. */
function rowsOfHistory(happened: readonly NodeEvent[], history: readonly Bar[]): TimelineRow[] {
  return happened.filter((event) => isFault(event) || barOf(event, history)).flatMap(rowsOf);
}

/** Puts its client's name before a request from the history. */
function withClient(row: TimelineRow, history: readonly Bar[]): TimelineRow {
  const bar = row.from === CLIENT && barOf(row.event, history);
  return bar ? { ...row, label: `${clientName(bar.client)}: ${row.label}` } : row;
}

function barOf(event: NodeEvent, history: readonly Bar[]): Bar | undefined {
  if (event.type !== 'message' || !isCall(event)) return undefined;
  return history.find(({ request }) => request?.seq === event.seq);
}

/** @returns the stopped node in whose name the check sent this request, if it did */
function peerBehind(event: NodeEvent, stopped: readonly string[]): string | undefined {
  if (event.type !== 'message' || !isCall(event)) return undefined;
  const { from } = Object(readBody(event.body));
  return stopped.find((node) => node === from);
}

/** Moves a request that the check sent in a peer's name, and its response, from the client's lane to that peer's. */
function asPlayed(row: TimelineRow, stopped: readonly string[]): TimelineRow {
  const { event } = row;
  const peer = peerBehind(event, stopped);
  if (!peer || event.type !== 'message') return row;
  return row.from === CLIENT ? { ...row, from: peer, label: peerLabel(event) } : { ...row, to: peer };
}

/** Sets `shortLabel` to the fields that differ between requests of the same type. */
export function addShortLabels(rows: readonly TimelineRow[]): void {
  const requests = rows.flatMap((row) => {
    const { event, kind } = row;
    if (kind !== 'message' || event.type !== 'message' || event.method === FRAME || event.faults.length > 0)
      return [];
    const body = Object(readBody(event.body));
    return typeof body.type === 'string' && row.from !== CLIENT
      ? { row, body, fields: { ...body, ...body.data } }
      : [];
  });
  for (const [type, alike] of Map.groupBy(requests, ({ body }) => body.type)) {
    const isConstant = (name: string) =>
      new Set(alike.map(({ fields }) => briefFields({ value: fields[name] }))).size === 1;
    for (const { row, body, fields } of alike) {
      const differing = briefFields(body, ...Object.keys(fields).filter(isConstant));
      if (differing && differing !== briefFields(body, 'type'))
        row.shortLabel = withCount(`${type} ... ${differing}`, row.count);
    }
  }
}

/** Responses are long, so their `shortLabel` begins with the fields of the decisive request, such as a `leaseId`. */
function putDecidingFieldsFirst(rows: readonly TimelineRow[]): void {
  const decisive = rows.find((row) => row.decisive)?.event;
  const request = decisive?.type === 'message' && readBody(decisive.body);
  if (!isObject(request)) return;
  for (const row of rows) {
    const { event, kind, to } = row;
    if (event.type !== 'message' || kind !== 'response' || to !== CLIENT) continue;
    const body = readBody(event.response ?? '');
    if (!isObject(body)) continue;
    const shared = Object.entries(body).filter(([name]) => name in request);
    if (shared.length > 0)
      row.shortLabel = `${event.status} ${briefFields({ ...Object.fromEntries(shared), ...body })}`;
  }
}

/** Of many named clients, keeps those in the steps, those that the subject names, and then those that had the most to do with it. */
function withoutBystanders(
  events: readonly NodeEvent[],
  named: readonly NodeEvent[],
  subject: Subject,
  nodes: readonly string[],
): NodeEvent[] {
  const isNamedClient = (name: string | undefined) =>
    name !== undefined && name !== CLIENT && !nodes.includes(name);
  const clientsOf = (event: NodeEvent) =>
    (event.type === 'message' ? [event.from, event.to] : [event.node]).filter(isNamedClient);
  const ofClients = events.filter((event) => clientsOf(event).length > 0);
  const byImportance = [...chooseRelevant(ofClients, subject).toReversed(), ...ofClients.toReversed()];
  const inSteps = new Set(named.flatMap(clientsOf));
  const ranked = new Set([
    ...inSteps,
    ...(subject.nodes ?? []).filter(isNamedClient),
    ...byImportance.flatMap(clientsOf),
  ]);
  const kept = [...ranked].slice(0, Math.max(MAX_CLIENTS, inSteps.size));
  return events.filter((event) => isFault(event) || clientsOf(event).every((name) => kept.includes(name)));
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
function withoutOldPolls(events: readonly NodeEvent[], subject: Subject): NodeEvent[] {
  const relevance = relevanceTo(subject);
  const polls = events.filter(isGet).filter(isCall);
  const lastOfEach = new Map(polls.map((poll) => [`${poll.to} ${poll.path}`, poll]));
  const shown = new Set([
    ...polls.slice(-MAX_POLLS),
    ...[...lastOfEach.values()].filter((poll) => relevance(poll) > 0),
  ]);
  return events.filter((event) => !isGet(event) || !isCall(event) || shown.has(event));
}

/**
 * The essential events are the named ones, those about the subject, the check's last call, and the last
 * change of state at one of the subject's nodes. The newest of the others fill the remaining room: first
 * those with the same key, task, or room, and routine messages last.
 */
function chooseEvents(events: readonly NodeEvent[], named: readonly NodeEvent[], subject: Subject) {
  // A later poll of another node mustn't hide what one of the subject's nodes said.
  const keyOf = ({ to, path }: MessageEvent) => (subject.nodes?.includes(to) ? `${to} ${path}` : path);
  const lastGets = new Map(events.filter(isGet).map((poll) => [keyOf(poll), poll]));
  const eventful = events.filter(
    (event) =>
      event.type !== 'message' || (!event.routine && (!isGet(event) || lastGets.get(keyOf(event)) === event)),
  );
  const relevant = [...chooseRelevant(eventful, subject), ...named];
  const lastCall = events.filter(isCall).slice(-1);
  const lastState = events
    .filter((event) => event.type === 'log' && event.trace === 'state' && subject.nodes?.includes(event.node))
    .slice(-1);
  const essential = new Set([...relevant, ...lastCall, ...lastState]);
  const counts = foldRepeats(events.filter((event) => !essential.has(event)));
  const fillers = new Set<NodeEvent>();
  const { type: _, ...fields } = subject.fields ?? {};
  const closeness = relevanceTo({ values: [...(subject.values ?? []), ...Object.values(fields)] });
  const related = eventful.filter((event) => closeness(event) > 0);
  for (const pool of [related, eventful, events]) {
    const others = pool.filter((event) => counts.has(event) && !fillers.has(event));
    for (const event of lastOf(others, MAX_ROWS - countRows([...essential, ...fillers]))) fillers.add(event);
  }
  return { essential, fillers, counts };
}

/** Keeps only the last of the failures that repeat on a link. @returns how many events each one stands for */
function foldRepeats(events: readonly NodeEvent[]): Map<NodeEvent, number> {
  const streaks = new Streaks();
  const groups = Map.groupBy(events, (event) => (event.type !== 'note' && streaks.add(event)) || event);
  // A lost request for a vote mustn't disappear among lost heartbeats.
  const topicOf = (event: NodeEvent) => event.type === 'message' && `${event.topic} ${event.routine}`;
  const repeats = [...groups.values()].flatMap((group) => [...Map.groupBy(group, topicOf).values()]);
  return new Map(repeats.map((alike) => [alike.at(-1)!, alike.length]));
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

/** A row for the event, and another for a message's response. */
export function rowsOf(event: NodeEvent): TimelineRow[] {
  const { at } = event;
  if (event.type !== 'message') {
    const kindOfLog = isPrint(event) ? 'print' : 'note';
    const kind = event.type === 'note' ? event.kind : kindOfLog;
    return [{ at, kind, ...(event.node && { from: event.node }), label: event.text, event }];
  }
  const { from, to } = event;
  const faults = isOverdue(event) ? [...event.faults, 'still on its way'] : event.faults;
  const isLost = event.deliveredAt === null && !isPending(event);
  const label = faults.length > 0 ? `${event.label} (${faults.join(', ')})` : event.label;
  const request: TimelineRow = { at, kind: isLost ? 'lost' : 'message', from, to, label, event };
  const endedAt = endOf(event);
  if (endedAt === null) return [request];
  const kind = event.returnedAt === null || event.status === null ? 'lost' : 'response';
  return [request, { at: endedAt, kind, from: to, to: from, label: responseWords(event), event }];
}

function byTime(one: NodeEvent, other: NodeEvent): number {
  return one.at - other.at;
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

function isFault(event: NodeEvent): boolean {
  return event.type === 'note' && event.kind === 'fault';
}

/** Whether it's one of the check's own requests. */
function isCall(event: NodeEvent): boolean {
  return event.type === 'message' && event.from === CLIENT;
}

/** Whether it's a request that only reads something. */
function isGet(event: NodeEvent): event is MessageEvent & { method: 'GET' } {
  return event.type === 'message' && event.method === 'GET';
}

/** Whether it's a write by the check. */
export function isWrite(event: NodeEvent): boolean {
  return isCall(event) && !isGet(event);
}
