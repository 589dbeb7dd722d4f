import type { CheckContext, FakePeerResponse, UncheckedJson } from '../../src/verify/authoring.ts';
import type { Message } from './cluster.ts';
import { parseJson } from './parse-json.ts';
import { NODE_UNDER_TEST } from './peer.ts';

/**
 * @param message undefined if it isn't JSON
 * @param sentAt epoch ms
 * @returns undefined for no response
 */
type Respond = (message: Message | undefined, sentAt: number) => Promise<FakePeerResponse | undefined>;

/** The types of messages that carry log entries, in Raft and in the store. */
const WITH_ENTRIES = ['AppendEntries', 'Replicate'];

export const NO_LEADER: FakePeerResponse = {
  status: 503,
  body: { error: 'no_leader', message: 'Try again later.' },
};

/**
 * Responds to node1 in place of one of its peers. `GET /health` and the store's `Sync` get what a follower would say, and
 * all other messages go to `respond`, which can rely on the contract: if it throws at a malformed message, that message
 * gets no response.
 * @param messagePath where the system's nodes send their messages: `/raft`
 */
export async function playPeer(
  context: CheckContext,
  peer: string,
  messagePath: string,
  respond: Respond,
): Promise<void> {
  for (const path of [messagePath, '/health'])
    await context.proxy.intercept({ from: NODE_UNDER_TEST, to: peer, path, action: 'fake-peer', times: 0 });
  let term = 0;
  context.proxy.respondAs(peer, ({ path, body, sentAt }) => {
    if (path === '/health')
      return { status: 200, body: { id: peer, status: 'ok', role: 'follower', term, leader: null } };
    const message = parseJson(body);
    if (message?.type === 'Sync') return NO_LEADER;
    if (message?.term > term) term = message.term;
    return respond(message, sentAt).catch((error: unknown) => {
      if (isWellFormed(message, peer)) throw error;
      return undefined;
    });
  });
}

function isWellFormed(message: UncheckedJson, peer: string): boolean {
  const hasEnvelope = typeof message?.type === 'string' && message.to === peer && isRecord(message.data);
  if (!hasEnvelope) return false;
  if (!WITH_ENTRIES.includes(message.type)) return true;
  const { entries } = message.data;
  return (
    Array.isArray(entries) && entries.every((entry) => Number.isInteger(entry?.index) && entry.index >= 1)
  );
}

function isRecord(value: unknown): boolean {
  return typeof value === 'object' && value !== null;
}
