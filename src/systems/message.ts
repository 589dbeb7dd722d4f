import type { UncheckedJson } from '../machine/json.ts';
import { parseBody } from '../machine/parse-body.ts';
import type { ProxyMessage } from '../stack/proxy/protocol.ts';

/** What a request and its response say, without when they were sent, and between whom. */
export type Message = Pick<ProxyMessage, 'method' | 'path' | 'body' | 'status' | 'response'>;

export type Fields = Record<string, UncheckedJson>;

/** Whether an object has exactly these fields, in any order. */
export function hasExactly(fields: Fields, ...names: string[]): boolean {
  return Object.keys(fields).length === names.length && names.every((name) => name in fields);
}

/** A message with the fields of its bodies. A body that's missing, cut off, or not a JSON object has none. */
export interface ParsedMessage extends Pick<Message, 'method' | 'path' | 'status'> {
  request: Fields;
  response: Fields;
}

/** What a request and its response say, in a word or two for a picture. Empty if there's nothing to say. */
export interface Summary {
  request: string;
  response: string;
}

export function parseMessage({ method, path, status, body, response }: Message): ParsedMessage {
  return { method, path, status, request: fieldsOf(body), response: fieldsOf(response) };
}

function fieldsOf(body: string | null): Fields {
  const value = body?.trimStart().startsWith('{') ? parseBody(body) : undefined;
  return typeof value === 'object' ? (value as Fields) : {};
}

/** A template that gives an empty string if one of its values is missing: a learner's node can leave out any field. */
export function words(texts: TemplateStringsArray, ...values: unknown[]): string {
  return values.includes(undefined) ? '' : String.raw({ raw: texts }, ...values);
}

/** `409 lease_lost`, or `200 · red`: how a request ended. @param content what the response says unless it's an error */
export function resultWords({ status, response }: ParsedMessage, content: unknown = ''): string {
  if (response.error) return `${status} ${response.error}`;
  return content === '' ? String(status) : `${status} · ${content}`;
}

/** `GET soup`, and then `200`: for a request that its system has no words for. */
export function plainSummary(message: ParsedMessage): Summary {
  return { request: `${message.method} ${lastSegment(message.path)}`, response: resultWords(message) };
}

/** The end of a path, without its query. */
export function lastSegment(path: string): string {
  return path.replace(/\?.*/, '').split('/').at(-1)!;
}
