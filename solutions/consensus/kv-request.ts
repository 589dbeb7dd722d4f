import { HttpError } from '../shared/http-error.ts';
import type { HttpRequest } from '../shared/http-server.ts';
import { anyField, objectBody } from '../shared/json-body.ts';

const MAX_KEY_BYTES = 256;
const MAX_CLIENT_ID_BYTES = 256;

/** Checks a key from a decoded path: 1 to 256 bytes of UTF-8. Throws HttpError 400. */
export function parseKey(text: string): string {
  const bytes = Buffer.byteLength(text);
  if (bytes >= 1 && bytes <= MAX_KEY_BYTES) return text;
  throw new HttpError(400, 'bad_request', `A key must have 1 to ${MAX_KEY_BYTES} bytes, not ${bytes}.`);
}

/** The text in the field `append`. Throws HttpError 400. */
export function parseAppended(body: unknown): string {
  const text = anyField(objectBody(body), 'append');
  // Two halves of an emoji would become one character in JavaScript, but stay two in Python.
  if (typeof text === 'string' && text.isWellFormed()) return text;
  throw new HttpError(400, 'bad_request', '"append" must be a string of whole characters.');
}

/** Whether to read only this node's own copy: `?local=true`. Throws HttpError 400. */
export function parseLocal(query: URLSearchParams): boolean {
  const local = query.get('local') ?? 'false';
  if (local === 'true' || local === 'false') return local === 'true';
  throw new HttpError(400, 'bad_request', `"local" must be true or false, not "${local}".`);
}

/** The client, and the number of its request: both headers or neither. Throws HttpError 400. */
export function parseClient(headers: HttpRequest['headers']): { clientId?: string; requestId?: number } {
  const clientId = headers['x-client-id'];
  const requestId = headers['x-request-id'];
  if (clientId === undefined && requestId === undefined) return {};
  if (clientId === undefined || requestId === undefined) {
    throw new HttpError(400, 'bad_request', 'X-Client-Id and X-Request-Id must be used together.');
  }
  if (!/^[\x21-\x7e]+$/.test(String(clientId)) || String(clientId).length > MAX_CLIENT_ID_BYTES) {
    const message = `X-Client-Id must have 1 to ${MAX_CLIENT_ID_BYTES} ASCII characters, without spaces.`;
    throw new HttpError(400, 'bad_request', message);
  }
  if (!/^[0-9]{1,15}$/.test(String(requestId))) {
    throw new HttpError(400, 'bad_request', 'X-Request-Id must be a whole number of at least 0.');
  }
  return { clientId: String(clientId), requestId: Number(requestId) };
}
