import type { WireMessage } from '../../stack/wire/protocol.ts';
import type { MessageEvent } from '../model/events.ts';

/** What a message and its response say, without when they were sent, and between whom. */
export type Spoken = Pick<WireMessage, 'method' | 'path' | 'body' | 'status' | 'response'>;

export type Fields = Record<string, any>;

/** What a message and its response say, in a word or two for a picture. */
export type Summary = NonNullable<MessageEvent['summary']>;

/** A request and its response. */
export interface ParsedMessage {
  path: string;
  /** The request's body. */
  asked: Fields;
  /** The response's body. Empty if there's none. */
  told: Fields;
  status: number | null;
}

/** `409 lease_lost`, or `200 · red`: how a request ended. @param content what the response says unless it's an error */
export function resultWords(
  { status, told }: Pick<ParsedMessage, 'status' | 'told'>,
  content: unknown = '',
): string {
  if (told.error) return `${status} ${told.error}`;
  return content === '' ? String(status) : `${status} · ${content}`;
}
