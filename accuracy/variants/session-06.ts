import type { Variant } from '../alteration.ts';

const PUBLISH = 'chat/publish.ts';

const PUBLISHING = `  for (const member of members) {
    if (member.bufferedBytes() > maxBufferBytes) giveUp(member);
    else member.sendLive(broadcast);
  }
`;

export const typescript: Variant[] = [
  {
    id: 'last-in-first-told',
    style: 'sends to the members in reverse order',
    file: PUBLISH,
    replace: [['of members) {', 'of members.toReversed()) {']],
  },
  {
    id: 'slow-ones-first',
    style: 'gives up on the slow members first, and then sends to the others',
    file: PUBLISH,
    replace: [
      [
        PUBLISHING,
        `  const slow = new Set(members.filter((member) => member.bufferedBytes() > maxBufferBytes));
  slow.forEach(giveUp);
  for (const member of members) if (!slow.has(member)) member.sendLive(broadcast);
`,
      ],
    ],
  },
  {
    id: 'looks-afterwards',
    style: 'sends first, and then checks whether too much is unread',
    file: PUBLISH,
    replace: [
      [
        PUBLISHING,
        `  for (const member of members) {
    member.sendLive(broadcast);
    if (member.bufferedBytes() > maxBufferBytes) giveUp(member);
  }
`,
      ],
    ],
  },
  {
    id: 'leaves-then-tells',
    style: 'leaves all rooms first, and then announces it',
    file: 'chat/on-close.ts',
    replace: [
      [
        `  for (const roomId of [...connection.roomIds]) {
    if (rooms.leave(connection, roomId)) announce(connection.userId, roomId);
  }
`,
        `  const left = [...connection.roomIds].filter((roomId) => rooms.leave(connection, roomId));
  for (const roomId of left) announce(connection.userId, roomId);
`,
      ],
    ],
  },
  {
    id: 'responds-then-notes',
    style: 'responds to a ping before it notes it; a sweep collects the silent clients first',
    file: 'chat/heartbeat.ts',
    replace: [
      [
        "  connection.heard();\n  connection.send({ type: 'pong' });\n",
        "  connection.send({ type: 'pong' });\n  connection.heard();\n",
      ],
      [
        `  for (const connection of connections) {
    if (connection.silentMs() > timeoutMs) giveUp(connection);
  }
`,
        '  connections.filter((each) => each.silentMs() >= timeoutMs).forEach(giveUp);\n',
      ],
    ],
  },
  {
    id: 'every-frame-is-a-sign-of-life',
    style: 'treats every frame as a sign of life, not just pings',
    file: 'chat/chat.ts',
    replace: [
      [
        '    if (connection.bufferedBytes() >',
        '    connection.heard();\n    if (connection.bufferedBytes() >',
      ],
    ],
  },
  {
    id: 'ack-then-tell',
    style: 'acknowledges a message first, and then sends it to the room',
    file: 'chat/topics.ts',
    replace: [
      ['    this.#audience.send(message);\n', '    setImmediate(() => this.#audience.send(message));\n'],
    ],
  },
  {
    id: 'cuts-slow-readers-off',
    style: "cuts off a slow reader without a close frame, which wouldn't reach it anyway",
    file: 'chat/client-sockets.ts',
    replace: [
      [
        '    this.#webSocket.close(code, reason);\n',
        '    if (code === CLOSE_CODES.slowReader) return this.#webSocket.terminate();\n    this.#webSocket.close(code, reason);\n',
      ],
    ],
  },
  {
    id: 'members-in-a-list',
    style: 'keeps the members of a room in a list, the last one first',
    file: 'chat/rooms.ts',
    replace: [
      [
        'readonly #members = new Map<string, Set<Connection>>();',
        'readonly #members = new Map<string, Connection[]>();',
      ],
      [
        '    const members = this.#members.get(roomId) ?? new Set();\n    this.#members.set(roomId, members.add(connection));\n',
        '    const members = this.#members.get(roomId) ?? [];\n    if (!members.includes(connection)) this.#members.set(roomId, [connection, ...members]);\n',
      ],
      [
        '    const members = this.#members.get(roomId);\n    const wasThere = members?.delete(connection) === true;\n',
        '    const before = this.#members.get(roomId) ?? [];\n    const members = before.filter((each) => each !== connection);\n    const wasThere = members.length < before.length;\n',
      ],
      [
        '    if (members?.size === 0) this.#members.delete(roomId);\n',
        '    if (members.length === 0) this.#members.delete(roomId);\n    else this.#members.set(roomId, members);\n',
      ],
    ],
  },
  {
    id: 'lists-the-gone',
    style: 'lists users who are gone, too, as offline',
    file: 'chat/presence.ts',
    replace: [
      [
        '    return [...users.keys()].sort().map((userId) => users.get(userId)!);',
        '    for (const gone of this.#gone.values()) if (gone.roomId === roomId && !users.has(gone.userId)) users.set(gone.userId, gone);\n    return [...users.keys()].sort().map((userId) => users.get(userId)!);',
      ],
      [
        '    const present = this.everybodyIn(roomId).find((presence) => presence.userId === userId);\n    this.#tell(present ??',
        "    const present = this.everybodyIn(roomId).find((presence) => presence.userId === userId && presence.status === 'online');\n    if (!present) this.#gone.set(JSON.stringify([userId, roomId]), { userId, roomId, status: 'offline', lastSeen });\n    this.#tell(present ??",
      ],
      [
        '  readonly #tell: (presence: Presence) => void;\n',
        '  readonly #tell: (presence: Presence) => void;\n  readonly #gone = new Map<string, Presence>();\n',
      ],
    ],
  },
  {
    id: 'pings-in-turn',
    style:
      "responds to pings in turn, which takes no longer, because a single server doesn't wait for anything",
    file: 'chat/server.ts',
    replace: [["if (frame.type === 'ping') await this.#handle(socket, frame);\n      else await", 'await']],
  },
  {
    id: 'leave-trusts-its-caller',
    style:
      "relies on the connection being in the room, and returns exactly what the docstring says: whether none of the user's other connections is still there",
    file: 'chat/rooms.ts',
    replace: [
      [
        `    const members = this.#members.get(roomId);
    const wasThere = members?.delete(connection) === true;
    connection.roomIds.delete(roomId);
    if (members?.size === 0) this.#members.delete(roomId);
    return wasThere && !this.#hasUser(connection.userId, roomId);
`,
        `    const members = this.#members.get(roomId)!;
    members.delete(connection);
    connection.roomIds.delete(roomId);
    if (members.size === 0) this.#members.delete(roomId);
    return !this.#hasUser(connection.userId, roomId);
`,
      ],
    ],
  },
  {
    id: 'reads-waiting-pings-first',
    style: 'gives the server a chance to read waiting pings before it gives up on the silent connections',
    file: 'chat/heartbeat.ts',
    replace: [
      [
        `  for (const connection of connections) {
    if (connection.silentMs() > timeoutMs) giveUp(connection);
  }
`,
        `  const silent = connections.filter((connection) => connection.silentMs() > timeoutMs);
  // If this server was frozen, their pings may be waiting to be read. Node does that before the next immediate.
  setImmediate(() => {
    for (const connection of silent) if (connection.silentMs() > timeoutMs) giveUp(connection);
  });
`,
      ],
    ],
  },
  {
    id: 'gives-up-a-moment-later',
    style:
      "gives up on slow members right after the loop's task, because that announces that they're gone, which would call publish again inside the loop",
    file: 'chat/publish.ts',
    replace: [['> maxBufferBytes) giveUp(member);', '> maxBufferBytes) setImmediate(giveUp, member);']],
  },
  {
    id: 'skips-those-who-are-gone',
    style: 'skips members that have left all their rooms since the list was made',
    file: 'chat/publish.ts',
    replace: [
      [
        `  for (const member of members) {
`,
        `  for (const member of members) {
    // Giving up on one member can lead to others being given up. They have left all their rooms.
    if (member.roomIds.size === 0) continue;
`,
      ],
    ],
  },
];

export const python: Variant[] = [
  {
    id: 'a-copy-of-the-others',
    style: 'sends to the members that keep up, in reverse order, and then gives up on the others',
    file: 'chat/publish.py',
    replace: [
      [
        `    for member in members:
        if member.buffered_bytes() > max_buffer_bytes:
            give_up(member)
        else:
            member.send_live(broadcast)
`,
        `    slow = [member for member in members if member.buffered_bytes() > max_buffer_bytes]
    for member in reversed(members):
        if member not in slow:
            member.send_live(broadcast)
    for member in slow:
        give_up(member)
`,
      ],
    ],
  },
  {
    id: 'pops-until-empty',
    style: 'leaves one room after another until none is left',
    file: 'chat/on_close.py',
    replace: [
      [
        '    for room_id in list(connection.room_ids):\n',
        '    while connection.room_ids:\n        room_id = next(iter(connection.room_ids))\n',
      ],
    ],
  },
  {
    id: 'leave-removes-what-is-there',
    style: 'uses remove and del instead of discard and pop, because a connection that leaves is in the room',
    file: 'chat/rooms.py',
    replace: [
      [
        `        members = self._members.get(room_id, set())
        was_there = connection in members
        members.discard(connection)
        connection.room_ids.discard(room_id)
        if not members:
            self._members.pop(room_id, None)
        return was_there and not self._has_user(connection.user_id, room_id)
`,
        `        members = self._members[room_id]
        members.remove(connection)
        connection.room_ids.remove(room_id)
        if not members:
            del self._members[room_id]
        return not self._has_user(connection.user_id, room_id)
`,
      ],
    ],
  },
];
