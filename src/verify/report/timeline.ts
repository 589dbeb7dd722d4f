import type { FaultReference } from '../../stack/faults/faults.ts';
import type { WireMessage } from '../../stack/wire/protocol.ts';
import { parseBody } from '../../systems/message.ts';
import type { Protocol } from '../../systems/protocol.ts';

/** A point on the space-time diagram of a check. */
export interface TimelineRow {
  /** ms since the check began. */
  at: number;
  kind: 'message' | 'lost' | 'response' | 'fault' | 'note';
  /** The ends of an arrow; a fault or note has at most `from`. */
  from?: string;
  to?: string;
  label: string;
  /** What the protocol calls it, as in `System.routineTopics`: `Heartbeat`, `GET /health`. */
  topic?: string;
  /** Whether such messages go on all the time, even if nothing happens. */
  isRoutine?: boolean;
  /** The fault in the ledger that this row is about. */
  fault?: FaultReference;
  /** Set on the fault that starts a node again. */
  isRestart?: true;
  /** The whole message, if the label only summarizes one. */
  whole?: WholeMessage;
  /** Set on the row at which the promise broke, as far as dsc can tell. */
  decisive?: true;
  /** Set on rows that are there only because there was room. They're the first to go on a small screen. */
  isFiller?: true;
}

/** A complete message, except that long bodies are cut off after 4 KiB. */
export interface WholeMessage {
  /** `POST /raft`, or `frame` on a WebSocket. */
  what: string;
  body: string;
  /** Null if none arrived. Undefined for a frame, which never gets one. */
  response?: { status: number; body: string } | null;
  /** What the wire did to it: `cut`, `delayed 120 ms`. */
  faults: readonly string[];
}

/** Nodes as lines, messages as arrows, the faults, and the moment when things went wrong. */
export interface Timeline {
  participants: string[];
  rows: TimelineRow[];
  /** The number of earlier rows that were left out. */
  earlier: number;
}

/** A call that the checker itself made. */
export interface ClientCall {
  at: number;
  node: string;
  method: string;
  path: string;
  body?: unknown;
  /** When the call ended; absent if it hasn't. */
  endedAt?: number;
  outcome?: string;
  response?: { status: number; body: string };
  /** Whether it ended without a response. */
  lost?: boolean;
}

/** The name of the checker's own line in the diagram. */
const CLIENT = 'client';

const MAX_ROWS = 24;
const MAX_FAULTS = 4;
const MAX_RANDOM_FAULTS = 8;
const MAX_WRITE_ROWS = 4;
const MAX_NAMED_ROWS = 12;

/** A row keeps at most this many characters of a body. The wire doesn't record more, either. */
const MAX_TEXT = 4_096;

/** Everything that's known about a check. */
export interface TimelineSources {
  /** Epoch ms at which the check began. */
  began: number;
  nodes: readonly string[];
  /** The checker's own calls. */
  calls: readonly ClientCall[];
  /** The wire's record. */
  messages: readonly WireMessage[];
  /** Faults, notes, frames, and the nodes' trace. */
  events: readonly TimelineRow[];
  /** Says what's routine. */
  protocol: Protocol;
  /** What was expected and seen. Whatever it names belongs in the timeline. */
  about: string;
  /** Epoch ms at which the timeline ends. Default: now. */
  until?: number | undefined;
  /** Whether it's a run with random faults. Such a run goes on for a while after the damage is done. */
  isRandom?: boolean;
}

/**
 * Matches an id that a check or a node has made up: `task-7f3a12`, `node2-41`; or a value or key that only one
 * client wrote: `2.17`, `x2.3`.
 */
const ID = /[\w-]*\w-\w*\d[\w-]*|\b[a-z]?\d+\.\d+\b(?! m?s\b)/g;

/** A text that somebody sent, with its quotation marks. */
const QUOTED = /"[^"]{1,40}"/g;

/** How a verdict names a field of a message: `term 3`. */
const FIELD = /\b([a-z]+) (\d+)\b/g;

/**
 * How many of the checker's latest GET requests are shown. Earlier ones only repeat that all was well, unless
 * they asked for something that the verdict names.
 */
const MAX_LOOKS = 2;

/** Sorts by time. Within the same millisecond, kills and restarts come after everything else. */
function inOrder(one: TimelineRow, other: TimelineRow): number {
  const isLate = ({ fault, isRestart }: TimelineRow) => Number(isRestart ?? fault?.kind === 'kill');
  return one.at - other.at || isLate(one) - isLate(other);
}

/**
 * Builds the timeline that led to the verdict, in order: the last events, and earlier ones about whatever the
 * verdict names.
 */
export function buildTimeline(sources: TimelineSources): Timeline {
  const { began, nodes, calls, messages, events, protocol, about, until = Infinity } = sources;
  const isRoutine = ({ topic }: TimelineRow) => topic !== undefined && protocol.routineTopics.includes(topic);
  const looks = calls.filter(({ method }) => method === 'GET');
  const lastLooks = new Map(looks.map((call) => [`${call.node} ${call.path}`, call]));
  const shownLooks = new Set([
    ...looks.slice(-MAX_LOOKS),
    ...[...lastLooks.values()].filter(({ path }) => names(about)({ label: path })),
  ]);
  const exchanges = [
    ...events.map((event) => [event]),
    ...calls
      .filter((call) => call.method !== 'GET' || shownLooks.has(call))
      .map((call) => callRows(call, began)),
    ...messages.map((message) => messageRows(message, began, protocol)),
  ].filter(([first]) => !isRoutine(first!) && first!.at <= until - began);
  exchanges.sort(([one], [other]) => one!.at - other!.at);
  const chosen = chooseRows(exchanges, sources).sort(inOrder);
  const signs = [quotes(about), names(about), isChangeAt(about), () => true];
  const decisive = signs.map((isDecisive) => chosen.findLast(isDecisive)).find((row) => row !== undefined);
  const rows = chosen.map((row) => (row === decisive ? { ...row, decisive: true as const } : row));
  const seen = new Set(rows.flatMap((row) => [row.from ?? [], row.to ?? []].flat()));
  // Named clients, as in a chat, go side by side before the nodes.
  const named = [...seen].filter((name) => name !== CLIENT && !nodes.includes(name)).sort();
  return {
    participants: [CLIENT, ...named, ...nodes].filter((name) => seen.has(name)),
    rows,
    earlier: exchanges.flat().length - rows.length,
  };
}

/** A request and its response, or a single event. */
type RowGroup = readonly TimelineRow[];

/**
 * Chooses the faults that matter, the exchanges about what the verdict names, and the checker's last call. The newest
 * of the others fill the remaining room. Messages that go on all the time are the last to get any.
 */
function chooseRows(exchanges: readonly RowGroup[], sources: TimelineSources): TimelineRow[] {
  const lastLooks = new Map(exchanges.filter(isLook).map((look) => [look[0]!.label, look]));
  const isRepeated = (look: RowGroup) => isLook(look) && lastLooks.get(look[0]!.label) !== look;
  const eventful = exchanges.filter((exchange) => !exchange[0]!.isRoutine && !isRepeated(exchange));
  const named = chooseNamed(eventful, sources.about);
  const lastCall = exchanges.filter(isCall).slice(-1);
  const essential = new Set([...chooseFaults(exchanges, sources), ...named, ...lastCall]);
  const namedAt = named.flat().map(({ at }) => at);
  const endsAt = sources.isRandom && named.length > 0 ? Math.max(...namedAt) : Infinity;
  const chosen = new Set(essential);
  for (const pool of [eventful, exchanges]) {
    const others = pool.filter((exchange) => !chosen.has(exchange) && exchange[0]!.at <= endsAt);
    for (const filler of lastOf(others, MAX_ROWS - [...chosen].flat().length)) chosen.add(filler);
  }
  const asFiller = (row: TimelineRow): TimelineRow => ({ ...row, isFiller: true });
  return exchanges
    .filter((exchange) => chosen.has(exchange))
    .flatMap((exchange) => (essential.has(exchange) ? exchange : exchange.map(asFiller)));
}

/** The last faults of the nodes that the verdict names. A random run is reduced to the faults it needs, so any can matter. */
function chooseFaults(exchanges: readonly RowGroup[], { about, isRandom }: TimelineSources): RowGroup[] {
  const faults = exchanges.filter(([row]) => row!.kind === 'fault');
  const isAccused = ([row]: RowGroup) => row!.from !== undefined && about.includes(row!.from);
  const accused = lastOf(faults.filter(isAccused), MAX_FAULTS);
  const others = isRandom ? faults.filter((fault) => !accused.includes(fault)) : [];
  return [...accused, ...lastOf(others, MAX_RANDOM_FAULTS - accused.length)];
}

/** The exchanges that have the most in common with the verdict. */
function chooseNamed(exchanges: readonly RowGroup[], about: string): RowGroup[] {
  const relevance = relevanceTo(about);
  const mostIn = (exchange: RowGroup) => Math.max(...exchange.map(relevance));
  const named = exchanges
    .filter((each) => mostIn(each) > 0)
    .sort((one, other) => mostIn(one) - mostIn(other));
  // A check that waits for a value reads it again and again. That must not crowd out the writes.
  const writes = lastOf(
    named.filter(([request]) => isWrite(request!)),
    MAX_WRITE_ROWS,
  );
  const others = named.filter((exchange) => !writes.includes(exchange));
  return [...writes, ...lastOf(others, MAX_NAMED_ROWS)];
}

/** The last exchanges that fit in this many rows. */
function lastOf(exchanges: readonly RowGroup[], rows: number): RowGroup[] {
  let room = rows;
  const firstLeftOut = exchanges.findLastIndex(({ length }) => {
    room -= length;
    return room < 0;
  });
  return exchanges.slice(firstLeftOut + 1);
}

/** Whether it's one of the checker's own calls. */
function isCall([first]: RowGroup): boolean {
  return first!.from === CLIENT;
}

/** Whether a row is a write by the checker, or the response to one. */
export function isWrite({ from, to, whole }: TimelineRow): boolean {
  return (from === CLIENT || to === CLIENT) && whole?.what.startsWith('GET ') === false;
}

/** Whether an exchange only reads something. */
function isLook([first]: RowGroup): boolean {
  return first!.whole?.what.startsWith('GET ') === true;
}

/** @returns whether a row is a response that the verdict quotes */
function quotes(about: string): (row: TimelineRow) => boolean {
  return ({ kind, to, whole }) => {
    const response = kind === 'response' && to === CLIENT && whole?.response;
    return response ? about.includes(`${response.status} ${response.body}`) : false;
  };
}

/** @returns whether a row's label has something that the verdict names */
function names(about: string): (row: Pick<TimelineRow, 'label'>) => boolean {
  const relevance = relevanceTo(about);
  return ({ label }) => relevance({ label }) > 0;
}

/** @returns how many things a row has in common with the verdict; 0 if they're only nodes */
function relevanceTo(about: string): (row: Pick<TimelineRow, 'label' | 'from' | 'to' | 'whole'>) => number {
  const texts = about.match(QUOTED) ?? [];
  const ids = [...new Set([...(about.match(ID) ?? []).map(briefValue), ...texts])];
  const pairs = [...about.matchAll(FIELD)];
  const fields = pairs.map(([, name, value]) => `${name}=${value}`);
  const entries = [...new Set(pairs.flatMap(([, name, index]) => (name === 'entry' ? [index!] : [])))];
  return ({ label, from, to, whole }) => {
    const words = label.split(' ');
    // A label leaves out the entries that a message carries, unless they're short.
    const carries = (index: string) => new RegExp(`"index"\\s*:\\s*${index}\\b`).test(whole?.body ?? '');
    const named = [
      ...ids.filter((id) => hasWhole(label, id)),
      ...fields.filter((field) => words.includes(field)),
      ...entries.filter((index) => words.includes(`index=${index}`) || carries(index)),
    ];
    const nodes = [from, to].filter((node) => node !== undefined && about.includes(node));
    return named.length && named.length + nodes.length;
  };
}

/** Whether a label has this id, and not just a longer one: `2.1` isn't in `x2.17`. */
function hasWhole(label: string, id: string): boolean {
  const around = label.split(id);
  return around.slice(1).some((after, n) => !/\w$/.test(around[n]!) && !/^\w/.test(after));
}

/** @returns whether a row is a note about a node that the verdict names */
function isChangeAt(about: string): (row: TimelineRow) => boolean {
  return ({ kind, from }) => kind === 'note' && from !== undefined && about.includes(from);
}

/** The beginning of a body. */
export function excerpt(body: unknown): string {
  const text = typeof body === 'string' ? body : (JSON.stringify(body) ?? '');
  return text.slice(0, MAX_TEXT);
}

function callRows(call: ClientCall, began: number): TimelineRow[] {
  const what = `${call.method} ${call.path}`;
  const whole = { what, body: excerpt(call.body), response: call.response ?? null, faults: [] };
  const request: TimelineRow = {
    at: call.at - began,
    kind: 'message',
    from: CLIENT,
    to: call.node,
    label: `${what}${brief(call.body)}`,
    topic: what,
    whole,
  };
  if (call.endedAt === undefined) return [request];
  const kind = call.lost ? 'lost' : 'response';
  const ended = { at: call.endedAt - began, label: call.outcome ?? '' };
  return [request, { ...ended, kind, from: call.node, to: CLIENT, whole }];
}

function messageRows(message: WireMessage, began: number, protocol: Protocol): TimelineRow[] {
  const { from, to, status, response } = message;
  const what = `${message.method} ${message.path}`;
  const whole: WholeMessage = {
    what,
    body: message.body,
    response: status === null ? null : { status, body: response ?? '' },
    faults: message.faults,
  };
  const faults = message.faults.length > 0 ? ` (${message.faults.join(', ')})` : '';
  const lost = message.deliveredAt === null && message.outcome !== 'waiting';
  const request: TimelineRow = {
    at: message.sentAt - began,
    kind: lost ? 'lost' : 'message',
    from,
    to,
    label: `${withoutPath(`${what}${brief(message.body)}`)}${faults}`,
    topic: typeOf(parseBody(message.body)) ?? what,
    isRoutine: protocol.isRoutine(message),
    whole,
  };
  if (message.outcome === 'response-lost') {
    const at = (message.respondedAt ?? message.deliveredAt ?? message.sentAt) - began;
    return [request, { at, kind: 'lost', from: to, to: from, label: `response ${status ?? ''} lost`, whole }];
  }
  if (message.respondedAt === null) return [request];
  const late = message.returnedAt === null;
  const label = late
    ? `${status} too late: no one is waiting for it anymore`
    : withoutPath(`${status}${brief(response ?? '')}`);
  const at = (message.returnedAt ?? message.respondedAt) - began;
  return [request, { at, kind: late ? 'lost' : 'response', from: to, to: from, label, whole }];
}

/** Leaves out the path, or the status 200, if the message's type follows. All such messages share them. */
function withoutPath(label: string): string {
  return label.replace(/^(POST \S+|200) type=/, '');
}

/** The `type` field of a protocol message. */
export function typeOf(body: unknown): string | undefined {
  const isTyped = typeof body === 'object' && body !== null && 'type' in body;
  return isTyped && typeof body.type === 'string' ? body.type : undefined;
}

const LONGEST_VALUE = 40;

/** A short version of a body: the fields that the diagram doesn't already show, with long ids shortened. */
export function brief(body: unknown): string {
  const value = typeof body === 'string' ? parseBody(body) : body;
  if (value === undefined || value === null || value === '') return '';
  if (!isObject(value)) return ` ${briefValue(value)}`;
  // The data of a protocol message is as important as the fields around it.
  const { data, ...fields } = value;
  const all = isObject(data) ? { ...fields, ...data } : value;
  const shown = Object.entries(all).filter(([name]) => name !== 'from' && name !== 'to');
  return ` ${briefFields(shown).join(' ')}`;
}

function briefFields(fields: readonly [name: string, value: unknown][]): string[] {
  return fields.map(([name, value]) => `${name}=${briefValue(value)}`);
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function briefValue(value: unknown): string {
  const text = typeof value === 'string' && value !== '' ? value : (JSON.stringify(value) ?? '');
  if (/^[0-9a-f]{8}-[0-9a-f-]{27}$/.test(text)) return text.slice(0, 8);
  if (text.length <= LONGEST_VALUE) return text;
  if (Array.isArray(value)) return `[${value.length} items]`;
  if (isObject(value)) {
    // The first simple fields say which task, entry, or message it is.
    const simple = Object.entries(value).filter(([, field]) => !isObject(field));
    return `{${[...briefFields(simple.slice(0, 2)), '...'].join(' ')}}`;
  }
  return `${wholeWords(text, LONGEST_VALUE - 3)}...`;
}

/** The beginning of a text, up to the end of a word if there is one in its second half. */
function wholeWords(text: string, most: number): string {
  const kept = text.slice(0, most);
  const end = /\w/.test(text[most] ?? '') ? kept.search(/\W+\w*$/) : most;
  return end < most / 2 ? kept : kept.slice(0, end);
}
