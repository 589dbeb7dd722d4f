import { parseBody } from '../../machine/parse-body.ts';
import type { ProxyMessage } from '../../stack/proxy/protocol.ts';
import type { Note } from '../display.ts';
import {
  type Fields,
  type Message,
  type ParsedMessage,
  parseMessage,
  plainSummary,
  type Summary,
  words,
} from '../message.ts';

/** What a frame, or a request of a client or a server, says. */
export function summarize(message: ParsedMessage): Summary {
  const { path, request, response, status } = message;
  if (path.startsWith('/ws?')) return { request: 'connect', response: String(status) };
  switch (path) {
    case '/ws':
      return { request: frameWords(request), response: '' };
    case '/_publish':
      return { request: words`${request.content}`, response: '' };
    case '/_deliver':
      return { request: messageWords(request.messages), response: '' };
    case '/_subscribe':
      return { request: words`after ${request.after}?`, response: messageWords(response.messages) };
    default:
      return plainSummary(message);
  }
}

/** Whether a server has just learned from another one that it had missed something. */
export function isCatchUp({ path, status, response }: Message): boolean {
  if (path !== '/_subscribe' || status !== 200 || !response) return false;
  const body = parseBody(response);
  // Only messages make a response so long that its end is cut off.
  return typeof body === 'string' || (body as Fields | null)?.messages?.length > 0;
}

/**
 * What a message means, in a sentence.
 * @param sent its fate has to be known
 */
export function messageNotes(sent: ProxyMessage): Note[] {
  const { from, to, path, sentAt, deliveredAt, returnedAt } = sent;
  if (isCatchUp(sent) && returnedAt !== null)
    return [{ at: returnedAt, node: from, text: `${from} gets what it has missed` }];
  if (path !== '/ws') return [];
  const { type, message, userId, status } = parseMessage(sent).request;
  if (type === 'close') return [{ at: sentAt, node: from, text: `${from} gives up on ${to}` }];
  if (deliveredAt === null) return [];
  const received = (text: string) => [{ at: deliveredAt, node: to, text }];
  if (type === 'message' && message) return received(`${to} gets "${message.content}"`);
  return type === 'presence' && status === 'offline' ? received(`${to} hears that ${userId} is offline`) : [];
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
      return words`${userId} ${status}`;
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
    ? words`${sequenceNumber} ${content}`
    : words`${sequenceNumber}-${others.at(-1)!.sequenceNumber}`;
}
