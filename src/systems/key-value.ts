import { parseBody } from '../machine/parse-body.ts';
import { lastSegment, type ParsedMessage, resultWords, type Summary, words } from './message.ts';

/** What a node of the store has for a key. */
export interface Held {
  key: string;
  value: unknown;
  version: number;
  /** Of the whole value, if `value` is only its beginning. */
  hash?: number;
}

/** `roof=slate`: a key with its value, or what a command does to it. */
export function changeWords(change: unknown): string {
  const { op, key, value, expected = null, deleted } = Object(change) as Record<string, unknown>;
  if (op === 'delete' || deleted) return words`${key} deleted`;
  const condition = op === 'cas' ? ` if ${expected === null ? 'missing' : valueText(expected)}` : '';
  // Without quotes, `a=b=c` could be either of two entries.
  const name = /[=+]/.test(String(key)) ? JSON.stringify(key) : key;
  return words`${name}${op === 'append' ? '+=' : '='}${valueText(value)}${condition}`;
}

/**
 * As JSON, but a string has quotes only if it could be mistaken for another value. Fields are sorted, so that equal
 * values have the same text.
 */
export function valueText(value: unknown): string {
  return typeof value === 'string' && parseBody(value) === value ? value : JSON.stringify(value, sortFields);
}

function sortFields(_name: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)));
}

/** `PUT roof=slate`, or `GET roof, strong`: what a client of the store or of Raft wants to change or read. */
export function clientSummary(message: ParsedMessage): Summary {
  return {
    request: `${message.method} ${subjectOf(message)}`,
    response: resultWords(message, message.response.value),
  };
}

function subjectOf({ path, request: { key, value, append } }: ParsedMessage): string {
  const name = lastSegment(path);
  if (value !== undefined || append !== undefined)
    return changeWords({
      op: append === undefined ? 'put' : 'append',
      key: key ?? name,
      value: value ?? append,
    });
  const query = new URLSearchParams(path.split('?')[1]);
  const level = query.get('consistency') ?? (query.has('local') ? 'local' : '');
  return level ? `${name}, ${level}` : name;
}
