import type { Evidence } from '../../src/verify/authoring.ts';
import { parseJson } from '../shared/parse-json.ts';
import type { InboxEntry } from './messages.ts';

/** Everything that one `POST /send` did: all attempts to deliver the same message. */
export interface Send {
  id: string;
  type: string;
  from: string;
  to: string;
  attempts: number;
  /** How many copies arrived at the peer. */
  delivered: number;
  /** ms from the first attempt to the reply; undefined if there was none. */
  repliedAfterMs: number | undefined;
  /** Whether the wire lost a request or a reply. */
  isLossy: boolean;
  /** The delay in one direction, ms. */
  delayMs: number;
  /** How many times it's in the peer's inbox; undefined if the peer isn't responding. */
  handled: number | undefined;
}

/** The messages that nodes sent to a peer since that peer was started, oldest first. */
export async function sendsIn(evidence: Evidence): Promise<Send[]> {
  const inboxes = new Map<string, InboxEntry[] | undefined>();
  const startedAt = new Map<string, number>();
  for (const { node, at, state } of await evidence.changes())
    if (state === 'started') startedAt.set(node, at);
  for (const { name, state } of evidence.nodes) {
    // A paused node wouldn't respond until it's resumed.
    if (state.status === 'running') inboxes.set(name, await evidence.read(name, '/inbox'));
  }
  const attempts = (await evidence.messages({ path: '/message' })).filter(
    ({ to, sentAt }) => sentAt > (startedAt.get(to) ?? 0),
  );
  const byId = Map.groupBy(attempts, ({ body }) => parseJson(body)?.id as string | undefined);
  return [...byId].flatMap(([id, copies]) => {
    if (id === undefined) return [];
    const { from, to, body, sentAt } = copies[0]!;
    const reply = copies.find(({ status, returnedAt }) => status === 200 && returnedAt !== null);
    return {
      id,
      type: parseJson(body).type,
      from,
      to,
      attempts: copies.length,
      delivered: copies.filter(({ deliveredAt }) => deliveredAt !== null).length,
      repliedAfterMs: reply && reply.returnedAt! - sentAt,
      isLossy: copies.some(({ outcome }) => outcome === 'request-lost' || outcome === 'response-lost'),
      delayMs: Math.max(...copies.map(({ delayMs }) => delayMs)),
      handled: inboxes.get(to)?.filter((entry) => entry.id === id).length,
    };
  });
}
