import type { Config } from './config.ts';

/** What a trace says about a message between two nodes. */
export interface TracedMessage {
  id: string;
  type: string;
  from: string;
  to: string;
  summary?: string;
}

/** How many characters of a client's request are traced. */
const MAX_SUMMARY = 200;

/** If the wall clock loses more than this many ms, it has been set back. */
const SET_BACK_MS = 1000;

export type TraceEvent = 'send' | 'recv' | 'timeout' | 'state' | 'apply' | 'deliver';

/**
 * Writes what a node does to stdout. People get a sentence for each thing that matters. dsc sets TRACE=json,
 * and gets every message and event as JSON instead, to draw its timelines.
 */
export class Trace {
  readonly #node: string;
  readonly #format: Config['trace'];
  /** How far the monotonic clock is behind the wall clock. */
  #behindMs = 0;

  constructor(config: Config) {
    this.#node = config.nodeId;
    this.#format = config.trace;
  }

  /** Prints a sentence about this node: `say('has started')`. */
  say(text: string): void {
    if (this.#format === 'text') console.log(`${this.#node} ${text}`);
  }

  /** Reports that this node has a new role, term, or leader. */
  role(role: string, term: number, leader: string | null): void {
    this.event('state', { role, term, leader });
    if (role === 'leader') this.say(`is the leader in term ${term}`);
    else if (role === 'candidate') this.say(`starts an election for term ${term}`);
    else if (leader === null) this.say(`waits for a leader in term ${term}`);
    else this.say(`follows ${leader} in term ${term}`);
  }

  message(event: 'send' | 'recv' | 'timeout', message: TracedMessage): void {
    this.#write(event, { msg: message });
  }

  /** Reports a client's request or frame. */
  client(type: string, summary: string): void {
    const to = this.#node;
    this.message('recv', { id: '', type, from: 'client', to, summary: summary.slice(0, MAX_SUMMARY) });
  }

  event(event: TraceEvent, fields: Record<string, unknown>): void {
    this.#write(event, fields);
  }

  #write(event: TraceEvent, fields: Record<string, unknown>): void {
    if (this.#format !== 'json') return;
    const ts = this.#now();
    process.stdout.write(`${JSON.stringify({ ts, node: this.#node, event, ...fields })}\n`);
  }

  /** Epoch ms. Messages are often less than a millisecond apart, so the time has three decimals. */
  #now(): number {
    // The wall clock has no decimals, and the monotonic clock stands still while the computer sleeps.
    const wall = Date.now();
    const monotonic = performance.timeOrigin + performance.now();
    const behind = wall - monotonic;
    const wasSetBack = behind < this.#behindMs - SET_BACK_MS;
    if (behind > this.#behindMs || wasSetBack) this.#behindMs = behind;
    return Math.round((monotonic + this.#behindMs) * 1000) / 1000;
  }
}

/**
 * Describes an HTTP request between two nodes. If the body is an envelope, the description comes from its
 * fields. Otherwise, it comes from the headers and the path.
 */
export function describeRequest(
  body: unknown,
  request: { id: string; from: string; to: string; method: string; path: string },
): TracedMessage {
  const { id, type, from, to } = (body ?? {}) as Record<string, unknown>;
  if (typeof id === 'string' && typeof type === 'string' && typeof from === 'string' && to === request.to) {
    return { id, type, from, to: request.to };
  }
  return { id: request.id, type: `${request.method} ${request.path}`, from: request.from, to: request.to };
}
