import { HttpError } from '../shared/http-error.ts';
import type { HttpAnswer, Route } from '../shared/http-server.ts';
import type { Chat } from './chat.ts';
import { isName } from './frames.ts';

/** The parts of the chat that work without a WebSocket. */
export function clientRoutes(chat: Chat): Route[] {
  return [
    {
      method: 'GET',
      path: '/ws',
      handle: () => {
        throw new HttpError(426, 'upgrade_required', 'Open a WebSocket here: ws://.../ws?userId=...');
      },
    },
    { method: 'GET', path: '/rooms', handle: () => ok(chat.listRooms()) },
    {
      method: 'GET',
      path: '/rooms/:roomId/presence',
      handle: ({ params }) => ok(chat.presenceIn(checkRoomId(params.roomId))),
    },
  ];
}

function ok(body: unknown): HttpAnswer {
  return { status: 200, body };
}

/** Throws HttpError 400 if this can't be the name of a room. */
export function checkRoomId(roomId: string | undefined): string {
  if (isName(roomId)) return roomId;
  throw new HttpError(400, 'bad_request', 'The name of a room can have at most 128 bytes.');
}
