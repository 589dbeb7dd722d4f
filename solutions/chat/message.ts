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

// @since 7
/** Some of a room's messages. */
export interface Excerpt {
  messages: ChatMessage[];
  /** The number of the room's last message. If that message isn't in `messages`, there are more to read. */
  sequenceNumber: number;
}

// @end
/** An entry of `GET /rooms`. */
export interface RoomSummary {
  roomId: string;
  /** How many different users are in it. */
  users: number;
  /** From session 7 on: the number of the last message that this server knows, or 0. */
  sequenceNumber?: number;
  /** From session 7 on: the server that numbers its messages. */
  sequencer?: string;
}

/** @param timestamp epoch ms */
export function newMessage(draft: Draft, sequenceNumber: number, timestamp: number): ChatMessage {
  const { roomId, userId, content } = draft;
  return { id: randomUUID(), roomId, userId, content, timestamp, sequenceNumber };
}
