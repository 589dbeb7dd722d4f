/** Reads and shortens the bodies of messages, whatever their system. */
import { parseBody } from '../machine/parse-body.ts';
import { shorten } from './display.ts';

const LONGEST_VALUE = 40;

/** Matches a field of a JSON object whose value is neither an object nor a list. A text's end can be missing. */
const PLAIN_FIELD = /"(\w+)": ?(?:"((?:[^"\\]|\\.)*)|(-?[\d.]+|true|false|null)(?=[,}]))/g;

/** A body's JSON value, or its text. If an object was cut off, this returns the plain fields that are left. */
export function readBody(text: string): unknown {
  const value = parseBody(text);
  if (value !== text || !text.startsWith('{') || text.endsWith('}')) return value;
  const fields: Record<string, unknown> = {};
  // The fields of a list's later items would get mixed up with those of its first.
  const [start = ''] = text.split(/(?<=\}), ?\{/);
  for (const [, name = '', string, other] of start.matchAll(PLAIN_FIELD)) {
    if (!Object.hasOwn(fields, name)) fields[name] = parseBody(other ?? `"${string}"`);
  }
  return Object.keys(fields).length > 0 ? fields : text;
}

/**
 * A body on one line, with long values shortened: `term=2 entries=[5 items]`. It leaves out `from` and `to`, which
 * a diagram already shows.
 * @param without other fields to leave out
 */
export function briefFields(body: unknown, ...without: string[]): string {
  if (body === undefined || body === null || body === '') return '';
  if (!isObject(body)) return briefValue(body);
  // The data of a protocol message is as important as the fields around it.
  const { data, ...fields } = body;
  const all = Object.entries(isObject(data) ? { ...fields, ...data } : body);
  return pairWords(all.filter(([name]) => !['from', 'to', ...without].includes(name))).join(' ');
}

function pairWords(fields: readonly [name: string, value: unknown][]): string[] {
  return fields.map(([name, value]) => `${name}=${briefValue(value)}`);
}

export function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function briefValue(value: unknown): string {
  const text = typeof value === 'string' && value !== '' ? value : asJson(value);
  if (/^[0-9a-f]{8}-[0-9a-f-]{27}$/.test(text)) return text.slice(0, 8);
  if (text.length <= LONGEST_VALUE) return text;
  if (Array.isArray(value)) return `[${value.length} ${value.length === 1 ? 'item' : 'items'}]`;
  if (isObject(value)) {
    // The first simple fields say which task, entry, or message it is.
    const simple = Object.entries(value).filter(([, field]) => !isObject(field));
    return `{${[...pairWords(simple.slice(0, 2)), '...'].join(' ')}}`;
  }
  return `${wholeWords(text, LONGEST_VALUE - 3)}...`;
}

function asJson(value: unknown): string {
  try {
    return JSON.stringify(value) ?? '';
  } catch {
    // It's nested so deeply that the stack overflows.
    return '...';
  }
}

/** The beginning of a text, up to the end of a word if there is one in its second half. */
function wholeWords(text: string, maxLength: number): string {
  const kept = shorten(text, maxLength, '');
  const end = /\w/.test(text[maxLength] ?? '') ? kept.search(/\W+\w*$/) : maxLength;
  return end < maxLength / 2 ? kept : kept.slice(0, end);
}
