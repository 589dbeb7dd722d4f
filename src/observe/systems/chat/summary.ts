import { parsed } from '../../../verify/report/timeline.ts';
import type { Fields, Spoken, Summary } from '../exchange.ts';

/** The paths of what the chat's clients and servers send, except for what's only a sign of life. */
const CHAT = /^\/(ws|_publish|_deliver|_subscribe)\b/;

/** What a message of the chat says, in a word or two. Undefined for messages of other systems. */
export function chatSummary({ path, body, response, status }: Spoken): Summary | undefined {
  if (!CHAT.test(path)) return undefined;
  const asked = Object(parsed(body)) as Fields;
  const told = Object(parsed(response ?? '')) as Fields;
  if (path.startsWith('/ws?')) return { request: 'connect', response: String(status) };
  if (path === '/ws') return { request: frameWords(asked), response: '' };
  if (path === '/_publish') return { request: asked.content, response: told.error ?? '' };
  if (path === '/_deliver') return { request: messageWords(asked.messages), response: '' };
  return { request: `after ${asked.after}?`, response: messageWords(told.messages) };
}

/** Whether a server has just learned from another one that it had missed something. */
export function isCatchUp({ path, response }: Spoken): boolean {
  return path === '/_subscribe' && /"messages":\[\{/.test(response ?? '');
}

function frameWords({ type, content, after, message, messages, userId, status, code }: Fields): string {
  switch (type) {
    case 'ping':
    case 'pong':
      return '';
    case 'message':
      return content ?? messageWords([message]);
    case 'join':
      return after === undefined ? 'join' : `join after ${after}`;
    case 'joined':
      return messageWords(messages) || 'joined';
    case 'presence':
      return `${userId} ${status}`;
    default:
      return [type === 'error' ? '' : type, code].filter(Boolean).join(' ');
  }
}

/** `4 hello`, or `4-6` */
function messageWords(messages: readonly Fields[] = []): string {
  const [first, ...others] = messages;
  if (!first) return '';
  const { sequenceNumber, content } = first;
  return others.length === 0
    ? `${sequenceNumber} ${content}`
    : `${sequenceNumber}-${others.at(-1)!.sequenceNumber}`;
}
