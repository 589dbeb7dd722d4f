import { parseJson } from '../shared/json-body.ts';
import type { ChatMessage, Draft, Presence } from './message.ts';

/** What a client can send. */
export type ClientFrame =
  | { type: 'join'; roomId: string; after: number | undefined }
  | { type: 'leave'; roomId: string }
  | { type: 'message'; roomId: string; content: string; clientMessageId: string }
  | { type: 'ping' };

/** What a server can send. */
export type ServerFrame =
  | { type: 'pong' }
  | { type: 'joined'; roomId: string; sequenceNumber: number; messages: ChatMessage[]; presence: Presence[] }
  | { type: 'left'; roomId: string }
  | { type: 'ack'; clientMessageId: string; message: ChatMessage }
  | { type: 'message'; message: ChatMessage }
  | ({ type: 'presence' } & Presence)
  | { type: 'error'; code: string; message: string; [detail: string]: unknown };

/** A frame that can't be handled. The client gets an `error` frame, and its connection stays open. */
export class FrameError extends Error {
  readonly code: string;
  readonly details: Record<string, unknown>;

  /** @param details more fields for the `error` frame */
  constructor(code: string, message: string, details: Record<string, unknown> = {}) {
    super(message);
    this.code = code;
    this.details = details;
  }
}

/** The maximum length of a name, in bytes of UTF-8. */
const MAX_NAME_BYTES = 128;

// ANCHOR: parse-frame
/** Reads a text frame. Throws FrameError `bad_frame`, `unknown_type`, or `bad_room`. */
export function parseFrame(data: Uint8Array): ClientFrame {
  const frame = objectIn(data);
  switch (frame.type) {
    case 'join':
      return { type: 'join', roomId: roomIn(frame), after: afterIn(frame) };
    case 'leave':
      return { type: 'leave', roomId: roomIn(frame) };
    case 'message':
      return {
        type: 'message',
        roomId: roomIn(frame),
        content: textIn(frame, 'content'),
        clientMessageId: textIn(frame, 'clientMessageId'),
      };
    case 'ping':
      return { type: 'ping' };
    default:
      throw new FrameError('unknown_type', 'The "type" of a frame must be join, leave, message, or ping.');
  }
}
// ANCHOR_END: parse-frame

/** The text to send for a frame. */
export function toText(frame: ServerFrame): string {
  return JSON.stringify(frame);
}

/** @param frame what the client sent, if it could be read */
export function errorFrame(error: unknown, frame: ClientFrame | undefined): ServerFrame {
  const { roomId, clientMessageId } = (frame ?? {}) as Partial<Draft>;
  if (error instanceof FrameError) {
    const { code, message, details } = error;
    return { type: 'error', code, message, roomId, clientMessageId, ...details };
  }
  // A bug in the server's own code.
  console.error(error);
  return { type: 'error', code: 'internal', message: (error as Error).message, roomId, clientMessageId };
}

/** Whether this can be the name of a user or a room: a non-empty string that's not too long. */
export function isName(value: unknown): value is string {
  // Half of a surrogate pair isn't a character, and different languages encode it differently.
  if (typeof value !== 'string' || value === '' || !value.isWellFormed()) return false;
  return Buffer.byteLength(value) <= MAX_NAME_BYTES;
}

function objectIn(data: Uint8Array): Record<string, unknown> {
  let frame: unknown;
  try {
    frame = parseJson(data);
  } catch (error) {
    throw new FrameError('bad_frame', (error as Error).message.replace('body', 'frame'));
  }
  if (typeof frame !== 'object' || frame === null || Array.isArray(frame)) {
    throw new FrameError('bad_frame', 'A frame must be a JSON object.');
  }
  return frame as Record<string, unknown>;
}

function roomIn({ roomId }: Record<string, unknown>): string {
  if (isName(roomId)) return roomId;
  throw new FrameError('bad_room', `"roomId" must be a string of 1 to ${MAX_NAME_BYTES} bytes.`);
}

function textIn(frame: Record<string, unknown>, name: string): string {
  const text = frame[name];
  if (typeof text === 'string' && text !== '') return text;
  throw new FrameError('bad_frame', `"${name}" must be a non-empty string.`);
}

function afterIn({ after }: Record<string, unknown>): number | undefined {
  if (after === undefined || after === null) return undefined;
  if (Number.isSafeInteger(after) && (after as number) >= 0) return after as number;
  throw new FrameError('bad_frame', '"after" must be a sequence number, or 0.');
}
