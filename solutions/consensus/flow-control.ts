import type { Effects } from './effects.ts';
import type { LogEntry, RaftMessage } from './messages.ts';

/** A batch of up to this many bytes is cheap enough to repeat with every heartbeat. */
const SMALL_BYTES = 8 * 1024;
/** How many bytes of entries fit in one request, unless a single entry is larger. */
const MAX_BYTES = 256 * 1024;

/**
 * Keeps a leader from flooding a peer that's behind. The core puts the missing entries into every heartbeat.
 * If they're large, only one request at a time keeps them, and only while the peer responds. Raft allows
 * that, because a leader can always send fewer entries.
 *
 * Limiting the number of requests is up to the core, which knows nothing about bytes or timeouts.
 */
export class FlowControl {
  /** By peer: the large request that's on its way. */
  readonly #large = new Map<string, RaftMessage>();
  /** The peers whose last request got no response. */
  readonly #silent = new Set<string>();
  /** By peer: the first entry of its latest large batch. */
  readonly #largeFrom = new Map<string, LogEntry>();

  /** Returns what to send in place of this request. Pass that to `ended` afterward. */
  limit(message: RaftMessage): RaftMessage {
    if (message.type !== 'AppendEntries') return message;
    const { to, data } = message;
    if (!this.#isLarge(to, data.entries)) return message;
    if (this.#large.has(to) || this.#silent.has(to)) return { ...message, data: { ...data, entries: [] } };
    const count = Math.max(1, countWithin(data.entries, MAX_BYTES));
    const limited = { ...message, data: { ...data, entries: data.entries.slice(0, count) } };
    this.#large.set(to, limited);
    return limited;
  }

  ended(sent: RaftMessage, outcome: 'response' | 'silence'): void {
    if (this.#large.get(sent.to) === sent) this.#large.delete(sent.to);
    if (outcome === 'silence') this.#silent.add(sent.to);
    else this.#silent.delete(sent.to);
  }

  /** Measures a large batch only once, because that's slow, and every heartbeat brings the same one. */
  #isLarge(to: string, entries: readonly LogEntry[]): boolean {
    const [first] = entries;
    if (first === undefined) return false;
    if (this.#largeFrom.get(to) === first) return true;
    if (countWithin(entries, SMALL_BYTES) === entries.length) return false;
    this.#largeFrom.set(to, first);
    return true;
  }
}

// @since 10
/**
 * Keeps only the newest request of each type for each peer, because it makes the older ones unnecessary. That
 * way, all reads in a batch share one round of heartbeats. (Ongaro's dissertation, section 6.4)
 */
export function dropOlderRequests(batch: readonly Effects[]): void {
  const keyOf = ({ type, to }: RaftMessage) => `${type} ${to}`;
  const newest = new Map(batch.flatMap(({ send }) => send).map((message) => [keyOf(message), message]));
  for (const effects of batch) {
    effects.send = effects.send.filter((message) => message === newest.get(keyOf(message)));
  }
}

// @end
/** How many of the first entries fit in this many bytes. */
function countWithin(entries: readonly LogEntry[], maxBytes: number): number {
  let bytes = 0;
  for (const [count, entry] of entries.entries()) {
    bytes += Buffer.byteLength(JSON.stringify(entry.command));
    if (bytes > maxBytes) return count;
  }
  return entries.length;
}
