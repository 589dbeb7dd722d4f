import { HttpError } from '../shared/http-error.ts';
import type { Route } from '../shared/http-server.ts';
import type { Chat } from './chat.ts';
import { checkRoomId } from './client-api.ts';
import { FrameError } from './frames.ts';

/** The maximum number of messages in a response. */
const MAX_LIMIT = 1000;

/** Lets clients without a WebSocket read a room's messages. */
export function messageRoutes(chat: Chat): Route[] {
  return [
    {
      method: 'GET',
      path: '/rooms/:roomId/messages',
      handle: async ({ params, query }) => {
        const after = wholeNumber(query, 'after');
        const limit = Math.min(wholeNumber(query, 'limit') ?? MAX_LIMIT, MAX_LIMIT);
        const body = await readMessages(chat, checkRoomId(params.roomId), after, limit);
        return { status: 200, body };
      },
    },
  ];
}

async function readMessages(chat: Chat, roomId: string, after: number | undefined, limit: number) {
  try {
    return await chat.messagesIn(roomId, after, limit);
  } catch (error) {
    if (!(error instanceof FrameError)) throw error;
    throw new HttpError(503, error.code, error.message, error.details);
  }
}

function wholeNumber(query: URLSearchParams, name: string): number | undefined {
  const text = query.get(name);
  if (text === null) return undefined;
  if (/^\d{1,15}$/.test(text)) return Number(text);
  throw new HttpError(400, 'bad_request', `"${name}" must be a whole number, not "${text}".`);
}
