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

export type TraceEvent = 'send' | 'recv' | 'timeout' | 'state' | 'apply' | 'deliver';

/**
 * Writes what a node does to stdout. People get a sentence for each thing that matters. dsc sets TRACE=json,
 * and gets every message and event as JSON instead, to draw its timelines.
 */
export class Trace {
  readonly #node: string;
  readonly #format: Config['trace'];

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
    // Messages are often less than a millisecond apart, so the time has three decimals.
    const ts = Math.round((performance.timeOrigin + performance.now()) * 1000) / 1000;
    process.stdout.write(`${JSON.stringify({ ts, node: this.#node, event, ...fields })}\n`);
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
