import { lastSegment, type ParsedMessage, resultWords, type Summary, words } from './message.ts';

/** What a node of the store has for a key. */
export interface Held {
  key: string;
  value: unknown;
  version: number;
}

/** `roof=slate`: a key with its value, or what a command does to it. */
export function changeWords(change: unknown): string {
  const { op, key, value } = Object(change) as { op?: string; key?: string; value?: unknown };
  if (op === 'delete') return words`${key} deleted`;
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return words`${key}${op === 'append' ? '+=' : '='}${text}`;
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
