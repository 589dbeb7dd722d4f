// The data that clients and servers exchange.

import { isCount, isObject, isText } from '../shared/json.ts';

export type Draft = { roomId: string; userId: string; content: string; clientMessageId: string };
export type Message = Omit<Draft, 'clientMessageId'> & {
  id: string;
  timestamp: number;
  sequenceNumber: number;
};
export type Presence = { userId: string; roomId: string; status: 'online' | 'offline'; lastSeen: number };

/** How many messages somebody gets who doesn't say where to start. */
export const LATEST = 50;

/** Half a surrogate pair has no UTF-8 form, so it can't be part of a name. */
export function isName(value: unknown): value is string {
  return isText(value) && Buffer.byteLength(value) <= 128 && !/\p{Surrogate}/u.test(value);
}

export function isMessage(value: unknown): value is Message {
  if (!isObject(value)) return false;
  const { id, roomId, userId, content, timestamp, sequenceNumber } = value;
  const numbered = isCount(sequenceNumber) && sequenceNumber > 0 && typeof timestamp === 'number';
  return numbered && isText(id) && isName(roomId) && isName(userId) && isText(content);
}

export function isPresence(value: unknown): value is Presence {
  if (!isObject(value)) return false;
  const { userId, roomId, status, lastSeen } = value;
  const known = status === 'online' || status === 'offline';
  return known && isName(userId) && isName(roomId) && typeof lastSeen === 'number';
}

export function isListOf<T>(value: unknown, guard: (item: unknown) => item is T): value is T[] {
  return Array.isArray(value) && value.every(guard);
}
