import type { CheckContext, FakePeerResponse, UncheckedJson } from '../../src/verify/authoring.ts';
import type { Message } from './cluster.ts';
import { parseJson } from './parse-json.ts';

/**
 * @param message undefined if it isn't JSON, or was too long for the proxy to record in full
 * @param sentAt epoch ms
 * @returns undefined for no response
 */
type Respond = (message: Message | undefined, sentAt: number) => Promise<FakePeerResponse | undefined>;

/** The types of messages that carry log entries, in Raft and in the store. */
const WITH_ENTRIES = ['AppendEntries', 'Replicate'];

/**
 * Responds to a node's messages in place of one of its peers. `respond` can rely on the contract: if it throws at a
 * malformed message, that message gets no response.
 */
export function playPeer(context: CheckContext, peer: string, respond: Respond): void {
  context.proxy.respondAs(peer, ({ body, sentAt }) => {
    const message = parseJson(body);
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
