import { HttpError } from '../shared/http-error.ts';
import { objectBody, valueField } from '../shared/json-body.ts';

const MAX_KEY_BYTES = 256;

/**
 * Checks a key from a decoded path: any text of 1 to 256 bytes of UTF-8, except for reserved names. Throws
 * HttpError 400 `reserved_key` or `bad_request`.
 */
export function parseKey(text: string): string {
  if (text === 'health' || text.startsWith('_')) {
    const message = `"${text}" can't be a key: "health" and names that start with "_" are reserved.`;
    throw new HttpError(400, 'reserved_key', message);
  }
  const bytes = Buffer.byteLength(text);
  if (bytes === 0 || bytes > MAX_KEY_BYTES) {
    throw new HttpError(400, 'bad_request', `A key must have 1 to ${MAX_KEY_BYTES} bytes, not ${bytes}.`);
  }
  return text;
}

/** Reads the value from the body of a PUT: any JSON, even null. Throws HttpError 400. */
export function parseValue(body: unknown): unknown {
  return valueField(objectBody(body), 'value');
}
