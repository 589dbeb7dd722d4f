// The HTTP requests about rooms, from clients and from other servers.

import { node } from '../shared/env.ts';
import {
  type Call,
  countParam,
  demand,
  fieldsOf,
  HttpError,
  json,
  MIB,
  type Reply,
  type Route,
} from '../shared/http.ts';
import { isCount, isText } from '../shared/json.ts';
import { Mirror, Original } from './feed.ts';
import type { Hub } from './hub.ts';
import { isListOf, isMessage, isName, isPresence, LATEST } from './model.ts';
import { sequencerOf } from './ring.ts';
import type { Room } from './room.ts';

const MAX_MESSAGES = 1000;

export function roomRoutes(hub: Hub): Route[] {
  return [
    [/^\/rooms$/, { GET: () => listRooms(hub) }],
    [/^\/rooms\/([^/]+)\/presence$/, { GET: (call) => json(roomOf(hub, call.name).presence()) }],
    [/^\/rooms\/([^/]+)\/messages$/, { GET: (call) => history(hub, call) }],
    [/^\/_publish$/, { POST: (call) => publish(hub, call) }, 64 * MIB],
    [/^\/_subscribe$/, { POST: (call) => subscribe(hub, call) }, 64 * MIB],
    [/^\/_deliver$/, { POST: (call) => deliver(hub, call) }, 64 * MIB],
    [/^\/_presence$/, { POST: (call) => hear(hub, call) }, 64 * MIB],
  ];
}

function roomOf(hub: Hub, roomId: unknown): Room {
  demand(isName(roomId), 'roomId', 'a name of 1 to 128 bytes');
  return hub.room(roomId);
}

function originalOf({ id, feed }: Room): Original {
  if (!(feed instanceof Original))
    throw new HttpError(400, 'wrong_node', `The sequencer is ${sequencerOf(id)}.`);
  return feed;
}

function listRooms(hub: Hub): Reply {
  const rooms = [...hub.rooms.values()].map((room) => ({
    roomId: room.id,
    users: room.presence().length,
    sequenceNumber: room.feed.messages.length,
    sequencer: sequencerOf(room.id),
  }));
  return json(rooms.filter(({ users, sequenceNumber }) => users > 0 || sequenceNumber > 0));
}

async function history(hub: Hub, call: Call): Promise<Reply> {
  const { feed } = roomOf(hub, call.name);
  const after = countParam(call, 'after');
  const limit = Math.min(
    countParam(call, 'limit') ?? (after === undefined ? LATEST : MAX_MESSAGES),
    MAX_MESSAGES,
  );
  if (!(await feed.refresh()))
    throw new HttpError(503, 'room_unavailable', "The room's sequencer can't be reached.");
  const start = after ?? Math.max(0, feed.messages.length - limit);
  return json(feed.messages.slice(start, start + limit));
}

async function publish(hub: Hub, call: Call): Promise<Reply> {
  const { roomId, userId, content, clientMessageId } = fieldsOf(call);
  const room = roomOf(hub, roomId);
  demand(isName(userId), 'userId', 'a name of 1 to 128 bytes');
  demand(isText(content), 'content', 'a non-empty string');
  demand(isText(clientMessageId), 'clientMessageId', 'a non-empty string');
  return json({
    message: await originalOf(room).publish({ roomId: room.id, userId, content, clientMessageId }),
  });
}

function subscribe(hub: Hub, call: Call): Reply {
  const { roomId, server, after } = fieldsOf(call);
  const room = roomOf(hub, roomId);
  demand(isCount(after), 'after', 'a whole number, 0 or higher');
  const original = originalOf(room);
  demand(isText(server) && node.peers.has(server), 'server', "one of this server's peers");
  return json(original.subscribe(server, after));
}

function deliver(hub: Hub, call: Call): Reply {
  const { messages } = fieldsOf(call);
  demand(isListOf(messages, isMessage), 'messages', 'a list of messages');
  const [first] = messages;
  if (!first) return json({});
  const oneRoom = messages.every(({ roomId }) => roomId === first.roomId);
  demand(oneRoom, 'messages', 'from one room');
  const room = hub.rooms.get(first.roomId);
  if (!room?.wanted || !(room.feed instanceof Mirror)) {
    throw new HttpError(404, 'not_subscribed', "This server isn't subscribed to that room.");
  }
  void room.feed.accept(messages);
  return json({});
}

function hear(hub: Hub, call: Call): Reply {
  const { server, version, presence } = fieldsOf(call);
  demand(isText(server) && node.peers.has(server), 'server', "one of this server's peers");
  demand(typeof version === 'number', 'version', 'a number');
  demand(isListOf(presence, isPresence), 'presence', 'a list of users');
  hub.hear(server, version, presence);
  return json({});
}
