import type { UncheckedJson } from '../machine/json.ts';

/** A parsed line of a node's trace. */
export interface TraceLine {
  /** Epoch ms, with decimals. */
  ts: number;
  /** send, recv, timeout, state, apply, deliver. */
  event: string;
  msg?: Record<string, unknown>;
  /** The other fields. */
  more: Record<string, unknown>;
}

/** @returns undefined for a line that isn't a trace */
export function parseTrace(text: string): TraceLine | undefined {
  if (!text.startsWith('{"ts"')) return undefined;
  try {
    const { ts, event, node: _node, msg, ...more } = JSON.parse(text) as Record<string, UncheckedJson>;
    if (!Number.isFinite(ts) || typeof event !== 'string') return undefined;
    return { ts, event, ...(msg && { msg }), more };
  } catch {
    return undefined;
  }
}

/** What happened to a message. Nodes trace `timeout` whenever they get no response, even after a reset. */
export function verbOf(event: string): string {
  return event === 'timeout' ? 'unanswered' : event;
}

/** Describes a trace line in words, without its time. */
export function traceWords({ event, msg, more }: TraceLine): string {
  if (msg) {
    const { type, from, to, summary = '', id = '' } = msg;
    return `${verbOf(event)} ${type} ${from} -> ${to} ${summary} ${id}`.replaceAll('\n', ' ').trimEnd();
  }
  return [event, ...Object.entries(more).map(([key, value]) => `${key}=${JSON.stringify(value)}`)].join(' ');
}
