import { randomUUID } from 'node:crypto';

// ANCHOR: chat-message
/** A message that a user sent to a room. */
export interface ChatMessage {
  id: string;
  roomId: string;
  userId: string;
  content: string;
  /** Epoch ms, by the clock of the server that numbered it. For people, never for ordering. */
  timestamp: number;
  /** Counts from 1 in its room, without gaps. This is the order that everyone sees. */
  sequenceNumber: number;
}
// ANCHOR_END: chat-message

/**
 * A message that a client wants to send. If the same user sends it twice with the same `clientMessageId`, it
 * counts as one message.
 */
export interface Draft {
  roomId: string;
  userId: string;
  content: string;
  clientMessageId: string;
}

// ANCHOR: presence
/** Whether a user is in a room. */
export interface Presence {
  userId: string;
  roomId: string;
  status: 'online' | 'offline';
  /** When the last heartbeat arrived, in epoch ms. */
  lastSeen: number;
}
// ANCHOR_END: presence

/** @param timestamp epoch ms */
export function newMessage(draft: Draft, sequenceNumber: number, timestamp: number): ChatMessage {
  const { roomId, userId, content } = draft;
  return { id: randomUUID(), roomId, userId, content, timestamp, sequenceNumber };
}
