/** Finds failures that repeat on a link, so that a screen can show them once, with a count. */
import { CLIENT, isLost, isOverdue, type LogEvent, type MessageEvent } from './events.ts';

/** After this many ms without a failure, the next one on that link is news again. */
const QUIET_MS = 5_000;

/** Messages of one kind from one node to another that failed in the same way, or the sender's traces of their timeouts. */
export interface Streak {
  type: 'streak';
  /** When the first one happened, epoch ms. */
  at: number;
  /** The latest one, without the words in which they differ. */
  last: MessageEvent | LogEvent;
  count: number;
}

export class Streaks {
  /** By link, and then by the kind of message and of failure. */
  readonly #links = new Map<string, Map<string, Streak>>();

  /**
   * Counts a failure. A message that gets through ends its link's streaks, unless it's routine.
   * @returns the event's streak, which later calls update; undefined if it's no failure, or a client's request
   */
  add(event: MessageEvent | LogEvent): Streak | undefined {
    const link = linkOf(event);
    if (link === undefined) return undefined;
    if (event.type === 'message' && !isLost(event)) {
      if (event.outcome !== 'waiting' && !event.routine) this.#links.delete(link);
      return undefined;
    }
    const kind =
      event.type === 'message'
        ? `${event.outcome} ${isOverdue(event)} ${event.topic} ${event.routine}`
        : `timeout ${event.fields?.type}`;
    const streaks = this.#links.get(link) ?? new Map<string, Streak>();
    let streak = streaks.get(kind);
    if (!streak || !isRecent(streak, event.at))
      streak = { type: 'streak', at: event.at, last: event, count: 0 };
    streak.last = withCommonWords(event, streak.last);
    streak.count += 1;
    this.#links.set(link, streaks.set(kind, streak));
    return streak;
  }

  /** Whether this message's link has a streak going. */
  isFailing(message: MessageEvent): boolean {
    const streaks = this.#links.get(linkOf(message) ?? '')?.values() ?? [];
    return [...streaks].some((streak) => isRecent(streak, message.at));
  }
}

/** `×12 nobody there`. The count comes first, because the end of a line can be cut off. */
export function withCount(text: string, count = 1): string {
  return count > 1 ? `×${count} ${text}` : text;
}

/** Turns `RequestVote term=6` into `RequestVote term=…` if the earlier one had another term. */
function withCommonWords(event: Streak['last'], earlier: Streak['last']): Streak['last'] {
  const wordsOf = (each: Streak['last']) => (each.type === 'message' ? each.label : each.text).split(' ');
  const before = wordsOf(earlier);
  const text = wordsOf(event)
    .map((word, n) => (word === before[n] ? word : word.replace(/[^=]*$/, '…')))
    .join(' ');
  return event.type === 'message' ? { ...event, label: text } : { ...event, text };
}

function isRecent({ last }: Streak, now: number): boolean {
  return now - last.at < QUIET_MS;
}

function linkOf(event: MessageEvent | LogEvent): string | undefined {
  if (event.type === 'message') return event.from === CLIENT ? undefined : `${event.from} ${event.to}`;
  return event.trace === 'timeout' && event.fields?.to ? `${event.node} ${event.fields.to}` : undefined;
}
