import { shorten } from '../../systems/display.ts';
import { FRAME, isOverdue, type MessageEvent } from '../../systems/events.ts';

const LONGEST_RESPONSE = 24;

const OUTCOMES: Readonly<Record<string, string>> = {
  waiting: '...',
  // In a chat, "delivered" would mean that the room has received it.
  delivered: 'arrived',
  'request-lost': 'lost on the way',
  'response-lost': 'its response was lost',
  reset: 'connection reset',
  unreachable: 'nobody there',
  abandoned: 'caller gave up',
};

/** What happened to a message: `200`, `cut`, `200 · no, delayed 120 ms`. Empty if that isn't known. */
export function fateWords(message: MessageEvent): string {
  const { outcome, method, faults, sentAt, deliveredAt, delayMs } = message;
  if (outcome === 'responded') return [statusWords(message), ...faults].join(', ');
  // A node traces a client's request, but not its response.
  if (outcome === 'delivered' && method !== FRAME) return '';
  if (isOverdue(message)) return 'on its way, caller gave up';
  if (outcome === 'abandoned' && delayMs > 0)
    return `arrived after ${Math.round(deliveredAt! - sentAt)} ms, caller gave up`;
  if (outcome === 'unreachable') return [...faults, OUTCOMES[outcome]].join(', ');
  return silenceWords(message);
}

/** Why a message has no response: `cut`, `nobody there`. */
export function silenceWords({ outcome, faults }: MessageEvent): string {
  return faults.length > 0 ? faults.join(', ') : (OUTCOMES[outcome] ?? outcome);
}

/** The status of a response, and what it says: `200`, `200 · no`, `409 lease_lost`. */
function statusWords({ status, summary }: MessageEvent): string {
  const words = shorten(String(summary.response), LONGEST_RESPONSE);
  if (words === '') return String(status);
  // Some summaries have the status already.
  return words.startsWith(String(status)) ? words : `${status} · ${words}`;
}
