import type { WireMessage } from '../stack/wire/protocol.ts';
import { parseBody } from '../systems/message.ts';
import type { Protocol } from '../systems/protocol.ts';
import { brief } from '../verify/report/timeline.ts';
import type { MessageEvent } from './model/events.ts';

/**
 * Matches the fields of a JSON object whose values are neither objects nor lists. Works even if the end of
 * the text is missing.
 */
const PLAIN_FIELD = /"(\w+)":("(?:[^"\\]|\\.)*"|-?[\d.]+|true|false|null)/g;

/** A message event, in the words of a check's timeline. */
export function messageEvent(message: WireMessage, protocol: Protocol): MessageEvent {
  const { seq, from, to, method, path, sentAt } = message;
  const body = whole(message.body);
  return {
    type: 'message',
    at: sentAt,
    seq,
    from,
    to,
    method,
    path,
    label: `${method} ${path}${brief(body)}`,
    sentAt,
    ...progressOf(message),
    routine: protocol.isRoutine(message),
  };
}

/** How far a message has come. Nothing else about it changes while it's on its way. */
export function progressOf(message: WireMessage) {
  const { deliveredAt, respondedAt, returnedAt, status, outcome, faults, dueAt } = message;
  return {
    deliveredAt,
    respondedAt,
    returnedAt,
    status,
    outcome,
    faults,
    ...(dueAt !== undefined && { dueAt }),
  };
}

/** A body as JSON. If its end was cut off, only the fields that are still readable. */
function whole(body: string): unknown {
  if (!body.startsWith('{') || body.endsWith('}')) return parseBody(body);
  const fields = [...body.matchAll(PLAIN_FIELD)].map(([, name, value]) => `"${name}":${value}`);
  return fields.length === 0 ? body : parseBody(`{${fields.join(',')}}`);
}
