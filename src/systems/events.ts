/**
 * What nodes and clients do, as plain JSON. Timelines, replays, `dsc top`, the panel, and the book's figures all
 * show these events, in the words that they get here.
 */
import type { FaultReference } from '../stack/faults/faults.ts';
import type { ProxyMessage } from '../stack/proxy/protocol.ts';
import { noResponseYet } from '../stack/proxy/record.ts';
import { briefFields, isObject, readBody } from './bodies.ts';
import type { Summary } from './message.ts';
import type { MessageReader } from './message-reader.ts';
import { type TraceLine, verbOf } from './trace-line.ts';

export type NodeEvent = MessageEvent | LogEvent | NoteEvent;

/** The sender of a check's own requests, of a learner's, and of a reader's in a figure. */
export const CLIENT = 'client';

/** The method of a frame on a WebSocket. */
export const FRAME = 'frame';

/** An event keeps at most this many characters of a body. The proxy doesn't record more, either. */
const MAX_BODY = 4_096;

/**
 * A request with its response, or a frame. While it's on its way, it can be reported again with the same `seq`.
 * If the sender knows that no response will come, `returnedAt` says since when, and `status` stays null.
 */
export interface MessageEvent extends ProxyMessage {
  type: 'message';
  /** When it was sent, epoch ms. */
  at: number;
  /** The request on one line: `RequestVote term=2`, `PUT /roof value=slate`. */
  label: string;
  /** The request and the response in a word or two, for a picture. */
  summary: Summary;
  /** See `System.routineTopics`. */
  topic: string;
  /** Whether such messages are sent all the time, like heartbeats. */
  routine: boolean;
}

/** A line that a node printed; trace lines in words. */
export interface LogEvent {
  type: 'log';
  /** Epoch ms. */
  at: number;
  node: string;
  text: string;
  /** For a trace line, its event: send, recv, timeout, state, apply, deliver. */
  trace?: string;
  /** For a trace line, its fields, and those of its message. */
  fields?: Record<string, unknown>;
}

/** What a check does: it injects a fault, or leaves a note. In a figure, a sentence that it narrates. */
export interface NoteEvent {
  type: 'note';
  /** Epoch ms. */
  at: number;
  kind: 'fault' | 'note';
  node?: string;
  text: string;
  /** The fault in the ledger that it's about; absent for a restart, a heal, or a note. */
  fault?: FaultReference;
  /** Set on the fault that starts a node again. */
  isRestart?: true;
  /** Set on such a fault if it deletes the node's data first. */
  isWipe?: true;
  /** Set if it ends the faults before it, except for kills. */
  isHeal?: true;
}

/** A message in words. A client's own requests are never routine, even if it sends what a node often would. */
export function messageEvent(message: ProxyMessage, messageReader: MessageReader): MessageEvent {
  const { method, path, from } = message;
  const body = readBody(message.body);
  const what = `${method} ${path}`;
  const type = typeOf(body);
  const isCall = from === CLIENT;
  const frame = method === FRAME ? messageReader.describeFrame(body) : undefined;
  return {
    ...message,
    type: 'message',
    at: message.sentAt,
    body: message.body.slice(0, MAX_BODY),
    response: message.response?.slice(0, MAX_BODY) ?? null,
    label: frame ?? labelOf(what, body, !isCall),
    topic: isCall ? what : (type ?? what),
    ...messageReader.read(message, { isCall }),
  };
}

/**
 * A client's request or frame, from the `recv` that a node traced. That says nothing about a response.
 * @param seq a negative number, because the positive ones are the proxy's
 */
export function clientEvent(node: string, { ts, msg = {} }: TraceLine, seq: number): MessageEvent {
  const topic = String(msg.type).slice(0, MAX_BODY);
  const [method = '', path = ''] = topic.includes(' ') ? topic.split(' ') : [FRAME];
  const body = String(msg.summary ?? '').slice(0, MAX_BODY);
  const fields = readBody(body);
  return {
    type: 'message',
    at: ts,
    seq,
    from: CLIENT,
    to: node,
    method,
    path,
    body,
    sentAt: ts,
    deliveredAt: ts,
    ...noResponseYet(),
    outcome: 'delivered',
    label: `${topic} ${isObject(fields) ? briefFields(fields) : body}`.replace(/\s+/g, ' ').trimEnd(),
    summary: { request: topic, response: '' },
    topic,
    routine: false,
  };
}

/** Whether the caller gets no response. The request might arrive all the same. */
export function isLost({ outcome }: MessageEvent): boolean {
  return !['waiting', 'responded', 'delivered'].includes(outcome);
}

/** Whether a request is still on its way, although its caller has given up. */
export function isOverdue({ outcome, deliveredAt }: ProxyMessage): boolean {
  return outcome === 'abandoned' && deliveredAt === null;
}

/** Whether a message's fate is still open. */
export function isPending(message: ProxyMessage): boolean {
  return message.outcome === 'waiting' || isOverdue(message);
}

/** A text that changes whenever there's news about a message. */
export function progressOf({ deliveredAt, respondedAt, dueAt, outcome }: ProxyMessage): string {
  return `${deliveredAt} ${respondedAt} ${dueAt} ${outcome}`;
}

/** The label that a request would have if a node had sent it. */
export function peerLabel({ method, path, body }: ProxyMessage): string {
  return labelOf(`${method} ${path}`, readBody(body), true);
}

/** The response on one line, or what happened to it: `409 error=lease_lost`, `response 200 lost`. */
export function responseWords(message: ProxyMessage): string {
  const { outcome, status, sentAt, returnedAt, response } = message;
  if (outcome === 'response-lost') return `response ${status ?? ''} lost`;
  if (returnedAt === null) return `${status} too late: no one is waiting for it anymore`;
  if (status !== null) {
    const body = readBody(response ?? '');
    // The arrow already says that it's the response to that request, and room is scarce.
    if (status === 200 && typeOf(body) === `${typeOf(readBody(message.body))}Response`)
      return briefFields(body, 'type');
    return labelOf(String(status), body, status === 200);
  }
  if (outcome === 'unreachable') return 'the connection was refused: nothing is listening there';
  if (outcome === 'abandoned') return `no response within ${Math.round(returnedAt - sentAt)} ms`;
  return 'the connection broke before the whole response arrived';
}

/** A line of a node's trace in words: `state role=leader term=2`, `apply add id=43789d00 node1 -> node2`. */
export function traceEvent(node: string, { ts, event, msg, more }: TraceLine): LogEvent {
  const unknown = more.leader === null ? ['leader'] : [];
  const words = msg
    ? [
        verbOf(event),
        msg.type,
        msg.id && briefFields({ id: msg.id }),
        `${msg.from} -> ${msg.to}`,
        msg.summary,
      ]
    : [event, briefFields(more, ...unknown)];
  const text = words.filter(Boolean).join(' ');
  return { type: 'log', at: ts, node, text, trace: event, fields: { event, ...msg, ...more } };
}

/** @param canOmit whether a body's `type` can replace the start of the line, which all such messages share */
function labelOf(start: string, body: unknown, canOmit: boolean): string {
  const type = canOmit ? typeOf(body) : undefined;
  const words = type === undefined ? [start, briefFields(body)] : [type, briefFields(body, 'type')];
  return words.join(' ').trimEnd();
}

/** The `type` field of a protocol message. */
function typeOf(body: unknown): string | undefined {
  const { type } = Object(body) as { type?: unknown };
  return typeof type === 'string' ? type : undefined;
}
