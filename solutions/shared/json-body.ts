import { HttpError } from './http-error.ts';

/** Deeper nesting would exhaust the stack when the JSON is written later. */
const MAX_DEPTH = 200;
/** A little less, because nodes send values inside other objects. */
const MAX_VALUE_DEPTH = 190;

/** Parses a request body as JSON, whatever its Content-Type. Throws HttpError 400 `bad_json`. */
export function parseJson(bytes: Uint8Array): unknown {
  let value: unknown;
  try {
    value = JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(bytes));
  } catch {
    throw new HttpError(400, 'bad_json', "The body isn't JSON.");
  }
  if (isDeeperThan(value, MAX_DEPTH)) {
    throw new HttpError(400, 'bad_json', `The body is nested more than ${MAX_DEPTH} levels deep.`);
  }
  if (hasInfinity(value)) throw new HttpError(400, 'bad_json', "The body has a number that's too large.");
  return value;
}

/** The body as an object. Throws HttpError 400: `bad_json` if empty, `bad_request` if not an object. */
export function objectBody(body: unknown): Record<string, unknown> {
  if (body === undefined)
    throw new HttpError(400, 'bad_json', 'The body is empty; it must be a JSON object.');
  if (typeof body !== 'object' || body === null || Array.isArray(body)) {
    throw new HttpError(400, 'bad_request', 'The body must be a JSON object.');
  }
  return body as Record<string, unknown>;
}

/** A required field that can have any value, even null. Throws HttpError 400 `bad_request`. */
export function anyField(body: Record<string, unknown>, name: string): unknown {
  if (!Object.hasOwn(body, name)) throw new HttpError(400, 'bad_request', `"${name}" is missing.`);
  return body[name];
}

/** Like `anyField`, for a value that this node will pass on to others. Throws HttpError 400 `bad_request`. */
export function valueField(body: Record<string, unknown>, name: string): unknown {
  const value = anyField(body, name);
  if (!isDeeperThan(value, MAX_VALUE_DEPTH)) return value;
  throw new HttpError(400, 'bad_request', `"${name}" is nested more than ${MAX_VALUE_DEPTH} levels deep.`);
}

/** A required field: a string with at least one character. Throws HttpError 400 `bad_request`. */
export function stringField(body: Record<string, unknown>, name: string): string {
  const value = anyField(body, name);
  if (typeof value !== 'string' || value === '') {
    throw new HttpError(400, 'bad_request', `"${name}" must be a non-empty string.`);
  }
  return value;
}

/** A field that must be a number of at least `least`, or the fallback if it's missing. Throws HttpError 400. */
export function numberField(
  body: Record<string, unknown>,
  name: string,
  { fallback, least = 0 }: { fallback?: number; least?: number } = {},
): number {
  if (fallback !== undefined && !Object.hasOwn(body, name)) return fallback;
  const value = anyField(body, name);
  if (typeof value !== 'number' || value < least || value > Number.MAX_SAFE_INTEGER) {
    throw new HttpError(400, 'bad_request', `"${name}" must be a number of at least ${least}.`);
  }
  return value;
}

/**
 * Whether two values are the same JSON, regardless of the order of their fields. 0 and -0 are the same, because
 * `JSON.stringify` writes both as 0.
 */
export function sameJson(one: unknown, other: unknown): boolean {
  if (!isObject(one) || !isObject(other)) return one === other;
  if (Array.isArray(one) !== Array.isArray(other)) return false;
  const names = Object.keys(one);
  if (names.length !== Object.keys(other).length) return false;
  return names.every((name) => Object.hasOwn(other, name) && sameJson(one[name], other[name]));
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}

function isDeeperThan(value: unknown, levels: number): boolean {
  if (!isObject(value)) return false;
  return levels === 0 || Object.values(value).some((inner) => isDeeperThan(inner, levels - 1));
}

/** `JSON.parse` reads 1e999 as Infinity, which would reach the disk and the other nodes as null. */
function hasInfinity(value: unknown): boolean {
  if (typeof value === 'number') return !Number.isFinite(value);
  return isObject(value) && Object.values(value).some(hasInfinity);
}
