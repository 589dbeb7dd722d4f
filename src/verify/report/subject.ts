/** Finds the events that have to do with a broken property, by what they contain. */
import { unescape as decode } from 'node:querystring';
import { readBody } from '../../systems/bodies.ts';
import { CLIENT, type MessageEvent, type NodeEvent } from '../../systems/events.ts';
import type { Subject } from '../check.ts';

/** Matches an id, a key, or a unique value, but not a word or an integer: `task-7f3a`, `x2.3`, `2.17`. */
const ID = /^(?!\d+$)(?=\S*\d)\S+$/;

/**
 * Fills in what a check doesn't have to say. A failure is about the node that responded in its last step, and about the
 * ids in that request. Without steps or a subject, the last message that a client got takes that place.
 * @param events in order
 */
export function completeSubject(
  about: Subject | undefined,
  named: readonly NodeEvent[],
  events: readonly NodeEvent[],
  nodes: readonly string[],
): Subject {
  const messages = events.filter((event) => event.type === 'message');
  const last = messages
    .filter(({ from, to, returnedAt }) => (from === CLIENT ? returnedAt !== null : !nodes.includes(to)))
    .sort((one, other) => (one.returnedAt ?? one.at) - (other.returnedAt ?? other.at))
    .at(-1);
  const step = named.findLast((event) => event.type === 'message');
  const message = step ?? (about ? undefined : last);
  const end = message ?? last;
  const accused = end ? [end.from, end.to].filter((name) => nodes.includes(name)) : [];
  const ids = message ? contentsOf(message, 'request').texts.filter((text) => ID.test(text)) : [];
  return { nodes: accused, values: ids.filter((id) => !nodes.includes(id)), ...about };
}

/**
 * Scores events. A matching value is worth a point, and so are matching fields. If an event has either, one of the
 * subject's nodes adds another.
 */
export function relevanceTo({ nodes = [], values = [], fields }: Subject): (event: NodeEvent) => number {
  const wanted = [...new Set(values)].filter(
    (value) => typeof value === 'string' && value !== '',
  ) as string[];
  return (event) => {
    if (event.type === 'note' || (wanted.length === 0 && !fields)) return 0;
    const { texts, pairs } = contentsOf(event, 'whole');
    const has = ([name, value]: Pair) => pairs.some((pair) => pair[0] === name && pair[1] === value);
    const hasValue = wanted.some((value) => texts.some((text) => containsWhole(text, value)));
    const matches = Number(hasValue) + Number(fields !== undefined && Object.entries(fields).every(has));
    const ends = event.type === 'message' ? [event.from, event.to] : [event.node];
    return matches && matches + Number(ends.some((name) => nodes.includes(name)));
  };
}

type Pair = [name: string, value: unknown];

/** All texts and all fields of a message or a node's trace, at any depth. The parts of a path are texts, too. */
function contentsOf(event: Exclude<NodeEvent, { type: 'note' }>, part: 'request' | 'whole') {
  const texts: string[] = [];
  const pairs: Pair[] = [];
  // Recursion would overflow the stack on a deeply nested body.
  const open = event.type === 'log' ? [event.fields] : partsOf(event, part);
  for (let value = open.pop(); value !== undefined || open.length > 0; value = open.pop()) {
    if (typeof value === 'string') texts.push(value);
    if (typeof value !== 'object' || value === null) continue;
    for (const pair of Object.entries(value)) {
      pairs.push(pair);
      open.push(pair[1]);
    }
  }
  return { texts, pairs };
}

function partsOf({ path, body, response }: MessageEvent, part: 'request' | 'whole'): unknown[] {
  const inPath = path.split(/[/?&=]/).map((piece) => decode(piece));
  return [inPath, readBody(body), part === 'whole' ? readBody(response ?? '') : undefined];
}

/** Whether a text has this value, and not just a longer one: `2.1` is in `1.4 2.1`, but not in `x2.17`. */
function containsWhole(text: string, value: string): boolean {
  const around = text.split(value);
  return around.slice(1).some((after, n) => !/\w$/.test(around[n]!) && !/^\w/.test(after));
}
