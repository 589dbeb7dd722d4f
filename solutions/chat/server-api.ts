import type { Config } from '../shared/config.ts';
import { HttpError } from '../shared/http-error.ts';
import type { HttpRequest, Route } from '../shared/http-server.ts';
import { anyField, numberField, objectBody, stringField } from '../shared/json-body.ts';
import type { Chat } from './chat.ts';
import type { ChatContext } from './context.ts';
import { isName } from './frames.ts';
import type { ChatMessage, Draft, Presence } from './message.ts';

/** A single request between servers can carry many messages. */
const MAX_BODY_BYTES = 64 * 1024 * 1024;

/** The requests that servers send each other. */
export function serverRoutes(context: ChatContext, chat: Chat): Route[] {
  const { config } = context;
  const post = (
    path: string,
    handle: (body: Record<string, unknown>) => Promise<unknown> | unknown,
  ): Route => ({
    method: 'POST',
    path,
    maxBodyBytes: MAX_BODY_BYTES,
    handle: async ({ body }: HttpRequest) => ({ status: 200, body: await handle(objectBody(body)) }),
  });
  return [
    post('/_publish', async (body) => {
      const draft = parseDraft(body);
      checkSequencer(context, draft.roomId);
      return { message: await chat.onPublish(draft) };
    }),
    post('/_subscribe', (body) => {
      const roomId = nameField(body, 'roomId');
      const server = peerField(body, config);
      checkSequencer(context, roomId);
      return chat.onSubscribe(roomId, server, wholeField(body, 'after'));
    }),
    post('/_deliver', (body) => {
      const messages = listField(body, 'messages').map(parseMessage);
      if (chat.onDeliver(messages)) return {};
      throw new HttpError(404, 'not_subscribed', 'This room has no members here anymore.');
    }),
    post('/_presence', (body) => {
      const present = listField(body, 'presence').map(parsePresence);
      chat.onPresence(peerField(body, config), wholeField(body, 'version'), present);
      return {};
    }),
  ];
}

/** Throws HttpError 400 `wrong_node` unless this server numbers the room's messages. */
function checkSequencer({ config, servers }: ChatContext, roomId: string): void {
  const sequencer = servers.sequencerOf(roomId);
  if (sequencer === config.nodeId) return;
  throw new HttpError(400, 'wrong_node', `The messages of "${roomId}" are numbered by ${sequencer}.`);
}

function parseDraft(body: Record<string, unknown>): Draft {
  return {
    roomId: nameField(body, 'roomId'),
    userId: nameField(body, 'userId'),
    content: stringField(body, 'content'),
    clientMessageId: stringField(body, 'clientMessageId'),
  };
}

function parseMessage(value: unknown): ChatMessage {
  const body = objectBody(value);
  const message = {
    id: stringField(body, 'id'),
    roomId: nameField(body, 'roomId'),
    userId: nameField(body, 'userId'),
    content: stringField(body, 'content'),
    timestamp: wholeField(body, 'timestamp'),
    sequenceNumber: wholeField(body, 'sequenceNumber'),
  };
  if (message.sequenceNumber > 0) return message;
  throw new HttpError(400, 'bad_request', '"sequenceNumber" must be at least 1.');
}

function parsePresence(value: unknown): Presence {
  const body = objectBody(value);
  return {
    userId: nameField(body, 'userId'),
    roomId: nameField(body, 'roomId'),
    status: 'online',
    lastSeen: wholeField(body, 'lastSeen'),
  };
}

function nameField(body: Record<string, unknown>, name: string): string {
  const value = anyField(body, name);
  if (isName(value)) return value;
  throw new HttpError(400, 'bad_request', `"${name}" must be a name.`);
}

function peerField(body: Record<string, unknown>, config: Config): string {
  const server = stringField(body, 'server');
  if (config.peers.has(server)) return server;
  throw new HttpError(400, 'bad_request', `"server" is "${server}", which isn't in PEERS.`);
}

function wholeField(body: Record<string, unknown>, name: string): number {
  const value = numberField(body, name);
  if (Number.isInteger(value)) return value;
  throw new HttpError(400, 'bad_request', `"${name}" must be a whole number.`);
}

function listField(body: Record<string, unknown>, name: string): unknown[] {
  const value = anyField(body, name);
  if (Array.isArray(value)) return value;
  throw new HttpError(400, 'bad_request', `"${name}" must be a list.`);
}
