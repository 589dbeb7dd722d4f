import type { Mutant } from '../alteration.ts';

const ROOMS = 'chat/rooms.ts';
const PUBLISH = 'chat/publish.ts';
const HEARTBEAT = 'chat/heartbeat.ts';
const ON_CLOSE = 'chat/on-close.ts';

export const typescript: Mutant[] = [
  {
    id: 'each-connection-comes',
    mistake: 'announces a user again for each of their connections',
    file: 'chat/rooms.ts',
    replace: [['return !wasThere;', 'return wasThere || !wasThere;']],
  },
  {
    id: 'stops-at-the-slow-one',
    mistake: 'stops at the first slow reader, so the members after it get nothing',
    file: PUBLISH,
    replace: [
      [
        '    if (member.bufferedBytes() > maxBufferBytes) giveUp(member);\n    else member.sendLive(broadcast);\n',
        '    if (member.bufferedBytes() > maxBufferBytes) return giveUp(member);\n    member.sendLive(broadcast);\n',
      ],
      [
        'for (const member of members) {',
        'if (members.some((member) => member.bufferedBytes() > 0)) return;\n  for (const member of members) {',
      ],
    ],
  },
  {
    id: 'no-limit',
    mistake: 'sends to everyone without looking at how much is unread',
    ignores:
      'Check bufferedBytes first: give up on a member that reads too slowly, without holding up the others.',
    file: PUBLISH,
    replace: [['    if (member.bufferedBytes() > maxBufferBytes) giveUp(member);\n    else ', '    ']],
  },
  {
    id: 'limit-in-kilobytes',
    mistake: "treats the limit as KiB, although it's in bytes",
    file: PUBLISH,
    replace: [['> maxBufferBytes)', '> maxBufferBytes * 1024)']],
  },
  {
    id: 'skips-the-slow-one',
    mistake: 'sends nothing to a slow reader, but leaves it in the room, where it misses messages',
    file: PUBLISH,
    replace: [['> maxBufferBytes) giveUp(member);\n    else ', '<= maxBufferBytes) ']],
  },
  {
    id: 'not-to-the-first',
    mistake: 'skips the first member',
    ignores: 'Call sendLive for each member.',
    file: PUBLISH,
    replace: [['of members)', 'of members.slice(1))']],
  },
  {
    id: 'anything-waiting-is-too-much',
    mistake: 'gives up on the members that keep up instead of the slow ones',
    file: PUBLISH,
    replace: [['> maxBufferBytes)', '< maxBufferBytes)']],
  },
  {
    id: 'a-new-room-for-each',
    mistake: 'creates a new room for each user who joins, so only the last one is in it',
    file: ROOMS,
    replace: [['this.#members.get(roomId) ?? new Set();\n    this', 'new Set<Connection>();\n    this']],
  },
  {
    id: 'rooms-by-prefix',
    mistake: 'sends to everyone in a room whose name starts with this one',
    chapter: 'real-time/09-pub-sub.md#who-is-in-the-room',
    file: ROOMS,
    replace: [
      [
        '[...(this.#members.get(roomId) ?? [])]',
        '[...this.#members].flatMap(([name, those]) => (name.startsWith(roomId) ? [...those] : []))',
      ],
    ],
  },
  {
    id: 'connection-does-not-know',
    mistake: 'adds the connection to the room, but not the room to the connection',
    ignores: 'Put the connection into #members, and the room into connection.roomIds.',
    file: ROOMS,
    replace: [['    connection.roomIds.add(roomId);\n', '']],
  },
  {
    id: 'left-and-still-listening',
    mistake: 'removes the room from the connection, but not the connection from the room',
    ignores: 'This is the reverse of join.',
    file: ROOMS,
    replace: [['members?.delete(connection) === true', 'members?.has(connection) === true']],
  },
  {
    id: 'left-and-still-speaking',
    mistake: 'removes the connection from the room, but not the room from the connection',
    file: ROOMS,
    replace: [['    connection.roomIds.delete(roomId);\n', '']],
  },
  {
    id: 'leaves-all-rooms',
    mistake: "forgets all of the connection's rooms when it leaves one",
    file: ROOMS,
    replace: [['connection.roomIds.delete(roomId)', 'connection.roomIds.clear()']],
  },
  {
    id: 'last-one-turns-off-the-light',
    mistake: 'deletes the whole room when one member leaves',
    file: ROOMS,
    replace: [['    if (members?.size === 0) this.#members.delete', '    this.#members.delete']],
  },
  {
    id: 'keeps-empty-rooms',
    mistake: 'keeps a room after its last member has left',
    ignores: "Don't keep a room without members.",
    file: ROOMS,
    replace: [['    if (members?.size === 0) this.#members.delete(roomId);\n', '']],
  },
  {
    id: 'there-is-nobody-new',
    mistake:
      'checks whether the user is already there after it added the connection, so no arrival is announced',
    file: ROOMS,
    replace: [['return !wasThere;', 'return !this.#hasUser(connection.userId, roomId);']],
  },
  {
    id: 'ping-is-not-heard',
    mistake: "responds to pings, but doesn't note when it heard from the connection",
    ignores: 'Note that you heard from the connection, and respond with the frame {"type":"pong"}.',
    file: HEARTBEAT,
    replace: [['  connection.heard();\n', '']],
  },
  {
    id: 'no-pong',
    mistake: "notes pings, but doesn't respond",
    file: HEARTBEAT,
    replace: [["  connection.send({ type: 'pong' });\n", '']],
  },
  {
    id: 'nobody-is-given-up',
    mistake: "waits until the WebSocket says that it's closed, which never happens with a dead client",
    ignores: 'Give up on every connection that has been silent for longer than timeoutMs.',
    file: HEARTBEAT,
    replace: [['if (connection.silentMs() > timeoutMs) giveUp(connection);', 'void giveUp;']],
  },
  {
    id: 'gives-up-the-lively',
    mistake: "gives up on the clients that aren't silent instead of those that are",
    file: HEARTBEAT,
    replace: [['> timeoutMs', '< timeoutMs']],
  },
  {
    id: 'timeout-in-seconds',
    mistake: 'treats the timeout as seconds',
    file: HEARTBEAT,
    replace: [['> timeoutMs', '> timeoutMs * 1000']],
  },
  {
    id: 'impatient',
    mistake: 'gives up after one late heartbeat instead of after the timeout',
    file: HEARTBEAT,
    replace: [['> timeoutMs', '> timeoutMs / 10']],
  },
  {
    id: 'nobody-is-told',
    mistake: 'leaves the rooms without telling anyone',
    file: ON_CLOSE,
    replace: [
      ['if (rooms.leave(connection, roomId)) announce', 'if (!rooms.leave(connection, roomId)) announce'],
    ],
  },
  {
    id: 'told-and-still-there',
    mistake: 'announces that the user is gone, but leaves the connection in its rooms',
    file: ON_CLOSE,
    replace: [['if (rooms.leave(connection, roomId)) announce', 'if (rooms) announce']],
  },
  {
    id: 'one-room-only',
    mistake: 'leaves only the first of its rooms',
    ignores: 'Leave each room in connection.roomIds, and call announce where the user is gone.',
    file: ON_CLOSE,
    replace: [['[...connection.roomIds]', '[...connection.roomIds].slice(0, 1)']],
  },
  {
    id: 'gone-when-noticed',
    mistake: 'sets lastSeen to the moment when it noticed the silence',
    chapter: 'real-time/09-pub-sub.md#presence-is-an-opinion',
    file: 'chat/chat.ts',
    replace: [[', connection.silentMs()', '']],
  },
  {
    id: 'anybody-may-speak',
    mistake: "doesn't check whether the sender has joined the room",
    chapter: 'real-time/09-pub-sub.md#who-is-in-the-room',
    file: 'chat/chat.ts',
    replace: [['    checkJoined(connection, draft.roomId);\n', '']],
  },
  {
    id: 'one-count-for-all-rooms',
    mistake: 'counts the messages of all rooms together',
    chapter: 'real-time/09-pub-sub.md#fan-out',
    file: 'chat/topics.ts',
    replace: [
      ['this.#last.get(roomId) ?? 0', "this.#last.get(roomId === '' ? roomId : 'all') ?? 0"],
      ['this.#last.set(draft.roomId, ', "this.#last.set('all', "],
    ],
  },
  {
    id: 'escapes-for-html',
    mistake: "escapes HTML on the server, so clients that aren't browsers show the escapes",
    chapter: 'promises/chat.md#names',
    file: 'chat/message.ts',
    replace: [
      [
        'const { roomId, userId, content } = draft;',
        "const { roomId, userId } = draft;\n  const content = draft.content.replaceAll('<', '&lt;');",
      ],
    ],
  },
  {
    id: 'names-in-small-letters',
    mistake: 'trims the names of rooms',
    chapter: 'promises/chat.md#names',
    file: 'chat/frames.ts',
    replace: [['if (isName(roomId)) return roomId;', 'if (isName(roomId)) return roomId.trim();']],
  },
  {
    id: 'gone-with-the-first-tab',
    mistake: 'announces that a user is gone when one of their connections is',
    file: ON_CLOSE,
    replace: [
      [
        '[...connection.roomIds]) {',
        '[...connection.roomIds]) {\n    const others = rooms.membersOf(roomId);',
      ],
      [
        'if (rooms.leave(connection, roomId)) announce(connection.userId, roomId);',
        'for (const other of others) {\n      if (other.userId === connection.userId) rooms.leave(other, roomId);\n    }\n    announce(connection.userId, roomId);',
      ],
    ],
  },
  {
    id: 'presence-by-connection',
    mistake: 'lists a user once per connection',
    chapter: 'real-time/09-pub-sub.md#presence-is-an-opinion',
    file: 'chat/presence.ts',
    replace: [['return [...users.keys()].sort().map((userId) => users.get(userId)!);', 'return told;']],
  },
  {
    id: 'rooms-in-lower-case',
    mistake: 'keeps rooms by their names in lowercase, so Den and den are one room',
    file: 'chat/rooms.ts',
    replace: [
      [
        'this.#members.get(roomId) ?? new Set();\n    this.#members.set(roomId,',
        'this.#members.get(roomId.toLowerCase()) ?? new Set();\n    this.#members.set(roomId.toLowerCase(),',
      ],
      ['[...(this.#members.get(roomId) ?? [])]', '[...(this.#members.get(roomId.toLowerCase()) ?? [])]'],
      [
        'const members = this.#members.get(roomId);',
        'const members = this.#members.get(roomId.toLowerCase());',
      ],
      ['this.#members.delete(roomId)', 'this.#members.delete(roomId.toLowerCase())'],
    ],
  },
  {
    id: 'parses-rooms-in-lower-case',
    mistake: 'converts the names of rooms to lowercase',
    chapter: 'real-time/09-pub-sub.md#who-is-in-the-room',
    file: 'chat/frames.ts',
    replace: [['if (isName(roomId)) return roomId;', 'if (isName(roomId)) return roomId.toLowerCase();']],
  },
  {
    id: 'trims-content',
    mistake: 'trims the content of messages',
    chapter: 'promises/chat.md#names',
    file: 'chat/frames.ts',
    replace: [
      [
        "if (typeof text === 'string' && text !== '') return text;",
        "if (typeof text === 'string' && text !== '') return text.trim();",
      ],
    ],
  },
  {
    id: 'users-in-lower-case',
    mistake: 'converts the names of users to lowercase',
    chapter: 'promises/chat.md#names',
    file: 'chat/client-sockets.ts',
    replace: [['this.userId = userId;', 'this.userId = userId.toLowerCase();']],
  },
  {
    id: 'one-delivery-a-user',
    mistake: 'sends each message to each user once, so a second window gets nothing',
    file: 'chat/publish.ts',
    replace: [
      [
        '  for (const member of members) {\n    if (member.bufferedBytes() > maxBufferBytes) giveUp(member);\n    else member.sendLive(broadcast);\n  }\n',
        '  const told = new Set<string>();\n  for (const member of members) {\n    if (told.has(member.userId)) continue;\n    told.add(member.userId);\n    if (member.bufferedBytes() > maxBufferBytes) giveUp(member);\n    else member.sendLive(broadcast);\n  }\n',
      ],
    ],
  },
  {
    id: 'sweeps-members-only',
    mistake: 'looks for silent connections only in rooms, so one that has joined none stays forever',
    file: 'chat/heartbeat.ts',
    replace: [
      [
        'if (connection.silentMs() > timeoutMs)',
        'if (connection.roomIds.size > 0 && connection.silentMs() > timeoutMs)',
      ],
    ],
  },
  {
    id: 'begins-with-the-first-ping',
    mistake: 'starts the timeout with the first ping, so it never gives up on a client that sends none',
    chapter: 'real-time/08-websockets.md#the-heartbeat',
    file: 'chat/connection.ts',
    replace: [['  #lastHeard = performance.now();', '  #lastHeard = Number.POSITIVE_INFINITY;']],
  },
  {
    id: 'counts-what-was-ever-sent',
    mistake: "counts everything ever sent to a member instead of what's still unread",
    file: 'chat/publish.ts',
    replace: [
      [
        '  for (const member of members) {\n    if (member.bufferedBytes() > maxBufferBytes) giveUp(member);\n    else member.sendLive(broadcast);\n  }\n',
        '  for (const member of members) {\n    const total = (sent.get(member) ?? 0) + broadcast.text.length;\n    sent.set(member, total);\n    if (total > maxBufferBytes) giveUp(member);\n    else member.sendLive(broadcast);\n  }\n',
      ],
      [
        "import type { Broadcast, Connection } from './connection.ts';\n",
        "import type { Broadcast, Connection } from './connection.ts';\n\nconst sent = new WeakMap<Connection, number>();\n",
      ],
    ],
  },
  {
    id: 'same-id-for-all',
    mistake: 'gives all messages the same id',
    chapter: 'promises/chat.md#server-frames',
    file: 'chat/message.ts',
    replace: [['id: randomUUID()', "id: (randomUUID, 'message')"]],
  },
  {
    id: 'last-seen-in-seconds',
    mistake: 'sends lastSeen in seconds',
    chapter: 'real-time/09-pub-sub.md#presence-is-an-opinion',
    file: 'chat/presence.ts',
    replace: [
      [
        'const lastSeen = wallClock(this.#config) - Math.round(member.silentMs());',
        'const lastSeen = Math.round((wallClock(this.#config) - member.silentMs()) / 1000);',
      ],
    ],
  },
  {
    id: 'no-list-of-rooms',
    mistake: 'lists no rooms',
    chapter: 'promises/chat.md#http-api',
    file: 'chat/client-api.ts',
    replace: [['ok(chat.listRooms())', 'ok([])']],
  },
  {
    id: 'error-for-all',
    mistake: "sends one client's error to everyone",
    chapter: 'real-time/08-websockets.md#frames-and-close-codes',
    file: 'chat/server.ts',
    replace: [
      ['  #chat!: Chat;\n', '  #chat!: Chat;\n  readonly #all: Socket[] = [];\n'],
      [
        '    this.#chat.onConnect(socket);\n',
        '    this.#chat.onConnect(socket);\n    this.#all.push(socket);\n',
      ],
      ['this.send(socket, errorFrame', 'for (const each of this.#all) this.send(each, errorFrame'],
    ],
  },
  {
    id: 'count-ends-with-the-room',
    mistake: "forgets a room's count when its last member leaves, so the next message is number 1 again",
    chapter: 'real-time/09-pub-sub.md#fan-out',
    file: 'chat/chat.ts',
    replace: [
      [
        "    connection.send({ type: 'left'",
        "    if (this.#rooms.membersOf(roomId).length === 0) this.#topics.forget(roomId);\n    connection.send({ type: 'left'",
      ],
    ],
    elsewhere: {
      'chat/topics.ts': [
        [
          '  /** Gives a message',
          '  forget(roomId: string): void {\n    this.#last.delete(roomId);\n  }\n\n  /** Gives a message',
        ],
      ],
    },
  },
  {
    id: 'skips-the-silent',
    mistake: 'sends nothing to members that have missed a heartbeat, because they might be dead',
    file: PUBLISH,
    replace: [
      [
        '    else member.sendLive(broadcast);',
        '    else if (member.silentMs() < 5000) member.sendLive(broadcast);',
      ],
    ],
  },
  {
    id: 'silent-windows-do-not-count',
    mistake: "ignores a user's other windows if they have missed a heartbeat",
    file: ROOMS,
    replace: [
      [
        '(member) => member.userId === userId)',
        '(member) => member.userId === userId && member.silentMs() < 5000)',
      ],
    ],
  },
  {
    id: 'spares-slow-readers',
    mistake: "doesn't give up on a silent client as long as data is waiting for it",
    file: HEARTBEAT,
    replace: [['> timeoutMs)', '> timeoutMs && connection.bufferedBytes() === 0)']],
  },
  {
    id: 'looks-once-a-second',
    mistake: "looks at a member's buffer only once a second, and a lot can pile up in between",
    file: 'chat/publish.ts',
    replace: [
      [
        'if (member.bufferedBytes() > maxBufferBytes)',
        'const known = looked.get(member);\n    const now = performance.now();\n    const seen = known && now - known.at < 1000 ? known : { at: now, bytes: member.bufferedBytes() };\n    looked.set(member, seen);\n    if (seen.bytes > maxBufferBytes)',
      ],
      [
        '/**\n * Sends something',
        'const looked = new WeakMap<Connection, { at: number; bytes: number }>();\n\n/**\n * Sends something',
      ],
    ],
  },
  {
    id: 'a-hundred-a-sweep',
    mistake: 'gives up on at most a hundred silent clients at a time',
    file: 'chat/heartbeat.ts',
    replace: [
      [
        '  for (const connection of connections) {\n    if (connection.silentMs() > timeoutMs) giveUp(connection);\n  }\n',
        '  const silent = connections.filter((connection) => connection.silentMs() > timeoutMs);\n  for (const connection of silent.slice(0, 100)) giveUp(connection);\n',
      ],
    ],
  },
  {
    id: 'adaptive-timeout',
    mistake: 'gives clients more time than the setting if one of their pings has been late',
    file: 'chat/heartbeat.ts',
    replace: [
      [
        "/** A client says that it's alive.",
        "/** The longest pause between two pings of each client. On a bad network, pings are often late. */\nconst longestPause = new WeakMap<Connection, number>();\n\n/** A client says that it's alive.",
      ],
      [
        '  connection.heard();\n',
        '  longestPause.set(connection, Math.max(longestPause.get(connection) ?? 0, connection.silentMs()));\n  connection.heard();\n',
      ],
      [
        '    if (connection.silentMs() > timeoutMs) giveUp(connection);\n',
        '    const patienceMs = Math.max(timeoutMs, 2 * (longestPause.get(connection) ?? 0));\n    if (connection.silentMs() > patienceMs) giveUp(connection);\n',
      ],
    ],
  },
  {
    id: 'join-name-in-object',
    mistake:
      'Looks for the user with `in` in an object. But every object has a `constructor`, so a user with that name always seems to be there already.',
    file: 'chat/rooms.ts',
    replace: [
      [
        '    const wasThere = this.#hasUser(connection.userId, roomId);\n',
        '    const users = Object.fromEntries(this.membersOf(roomId).map((member) => [member.userId, member]));\n    const wasThere = connection.userId in users;\n',
      ],
    ],
  },
  {
    id: 'publish-taken-is-alive',
    mistake:
      'Counts a member as alive if nothing is waiting to be sent to it. But the operating system takes the data even if nobody reads it.',
    file: 'chat/publish.ts',
    replace: [
      [
        '    if (member.bufferedBytes() > maxBufferBytes) giveUp(member);\n    else member.sendLive(broadcast);\n',
        "    if (member.bufferedBytes() > maxBufferBytes) {\n      giveUp(member);\n      continue;\n    }\n    // It has taken everything so far, so it's still there.\n    if (member.bufferedBytes() === 0) member.heard();\n    member.sendLive(broadcast);\n",
      ],
    ],
  },
  {
    id: 'pong-without-a-ping',
    mistake:
      'Sends a pong to clients that have been silent for a while, to see whether the connection still works. But to them, it means that their ping has arrived.',
    file: 'chat/heartbeat.ts',
    replace: [
      [
        '    if (connection.silentMs() > timeoutMs) giveUp(connection);\n',
        "    const silentMs = connection.silentMs();\n    if (silentMs > timeoutMs) giveUp(connection);\n    // Maybe it's waiting for a sign of life from us, too.\n    else if (silentMs > timeoutMs / 2) connection.send({ type: 'pong' });\n",
      ],
    ],
  },
  {
    id: 'sweep-samples-like-redis',
    mistake:
      'Looks at 20 connections at a time, and goes on only if many of them were dead. So nobody notices a silent client that connected after 20 others.',
    file: 'chat/heartbeat.ts',
    replace: [
      [
        '  for (const connection of connections) {\n    if (connection.silentMs() > timeoutMs) giveUp(connection);\n  }\n',
        '  // Like Redis with expired keys: look at 20 of them, and go on only if more than a quarter were dead.\n  for (let start = 0; start < connections.length; start += 20) {\n    const sample = connections.slice(start, start + 20);\n    const dead = sample.filter((connection) => connection.silentMs() > timeoutMs);\n    for (const connection of dead) giveUp(connection);\n    if (dead.length * 4 <= sample.length) return;\n  }\n',
      ],
    ],
  },
  {
    id: 'members-expire',
    mistake: 'removes a member from its room an hour after it joined',
    file: 'chat/rooms.ts',
    replace: [
      [
        '    connection.roomIds.add(roomId);\n',
        '    connection.roomIds.add(roomId);\n    setTimeout(() => members.delete(connection), 3_600_000).unref();\n',
      ],
    ],
  },
  {
    id: 'user-id-decoded-twice',
    mistake: 'decodes the userId again, although URLSearchParams has already done that',
    file: 'chat/client-sockets.ts',
    replace: [
      [
        "new URLSearchParams(search).get('userId') ?? ''",
        "decodeURIComponent(new URLSearchParams(search).get('userId') ?? '')",
      ],
    ],
  },
  {
    id: 'no-presence-of-unknown-room',
    mistake: 'fails to list who is in a room that nobody has ever joined',
    chapter: 'promises/chat.md#http-api',
    file: 'chat/rooms.ts',
    replace: [
      ['this.#members.get(roomId) ?? [])]', 'this.#members.get(roomId)!)]'],
      [
        'return this.membersOf(roomId).some',
        'return this.#members.has(roomId) && this.membersOf(roomId).some',
      ],
      ['    if (members?.size === 0) this.#members.delete(roomId);\n', ''],
    ],
  },
  {
    id: 'looks-before-it-leaves',
    mistake: "looks for the user's other connections while this one is still in the room",
    file: 'chat/rooms.ts',
    replace: [
      [
        '    const wasThere = members?.delete(connection) === true;',
        '    const isStillThere = this.#hasUser(connection.userId, roomId);\n    members?.delete(connection);',
      ],
      ['return wasThere && !this.#hasUser(connection.userId, roomId);', 'return !isStillThere;'],
    ],
  },
  {
    id: 'leaves-with-any-window',
    mistake: 'says that a user has left as soon as one of their connections does',
    file: 'chat/rooms.ts',
    replace: [['return wasThere && !this.#hasUser(connection.userId, roomId);', 'return wasThere;']],
  },
];

export const python: Mutant[] = [
  {
    id: 'one-round-ends-with-the-slow',
    mistake: 'stops at a slow reader, so the members after it miss the message',
    file: 'chat/publish.py',
    replace: [['            give_up(member)\n', '            give_up(member)\n            return\n']],
  },
  {
    id: 'waits-for-the-slow-one',
    mistake: 'blocks the whole event loop until a slow reader has read',
    file: 'chat/publish.py',
    replace: [
      [
        '            give_up(member)\n',
        '            while member.buffered_bytes() > max_buffer_bytes:\n                time.sleep(0.05)\n',
      ],
      ['from collections.abc', 'import time\nfrom collections.abc'],
    ],
  },
  {
    id: 'no-limit',
    mistake: 'sends to everyone without looking at how much is unread',
    file: 'chat/publish.py',
    replace: [['member.buffered_bytes() > max_buffer_bytes', 'member.buffered_bytes() < 0']],
  },
  {
    id: 'set-changes-in-the-loop',
    mistake: 'iterates over the set of rooms while leaving them changes it, which raises a RuntimeError',
    ignores: 'Note that leaving a room changes connection.roomIds while you loop over it.',
    file: 'chat/on_close.py',
    replace: [['list(connection.room_ids)', 'connection.room_ids']],
  },
  {
    id: 'shared-default',
    mistake: 'gives all connections the same set of rooms, because a default value is created only once',
    chapter: 'real-time/09-pub-sub.md#who-is-in-the-room',
    file: 'chat/connection.py',
    replace: [
      [
        'user_id: str, socket: Socket) -> None:',
        'user_id: str, socket: Socket, room_ids: set[str] = set()) -> None:',
      ],
      ['self.room_ids: set[str] = set()', 'self.room_ids = room_ids'],
    ],
  },
  {
    id: 'forgets-to-await',
    mistake: 'creates the coroutine and forgets to await it, so nothing happens',
    file: 'chat/server.py',
    replace: [['await self._handle_in_turn(', 'self._handle_in_turn(']],
  },
  {
    id: 'seconds-for-milliseconds',
    mistake: 'compares seconds with milliseconds, so no client is ever silent for long enough',
    file: 'chat/heartbeat.py',
    replace: [['connection.silent_ms() > timeout_ms', 'connection.silent_ms() / 1000 > timeout_ms']],
  },
  {
    id: 'ping-is-not-heard',
    mistake: "responds to pings, but doesn't note when it heard from the connection",
    file: 'chat/heartbeat.py',
    replace: [['    connection.heard()\n', '']],
  },
  {
    id: 'rooms-by-prefix',
    mistake: 'sends to everyone in a room whose name starts with this one',
    chapter: 'real-time/09-pub-sub.md#who-is-in-the-room',
    file: 'chat/rooms.py',
    replace: [
      [
        'return list(self._members.get(room_id, ()))',
        'return [each for name in self._members if name.startswith(room_id) for each in self._members[name]]',
      ],
    ],
  },
  {
    id: 'left-and-still-listening',
    mistake: 'removes the room from the connection, but not the connection from the room',
    file: 'chat/rooms.py',
    replace: [['        members.discard(connection)\n', '']],
  },
  {
    id: 'keeps-empty-rooms',
    mistake: 'keeps a room after its last member has left',
    file: 'chat/rooms.py',
    replace: [['        if not members:\n            self._members.pop(room_id, None)\n', '']],
  },
  {
    id: 'truthy-members',
    mistake: 'joins only rooms that have members, because an empty set is falsy',
    ignores: 'The first member creates the room.',
    file: 'chat/rooms.py',
    replace: [
      [
        'self._members.setdefault(room_id, set()).add(connection)',
        '(self._members.get(room_id) or set()).add(connection)',
      ],
    ],
  },
  {
    id: 'nobody-is-told',
    mistake: 'announces that users who are still there are gone, instead of those who left',
    file: 'chat/on_close.py',
    replace: [['if rooms.leave(', 'if not rooms.leave(']],
  },
  {
    id: 'last-seen-in-seconds',
    mistake: 'sends lastSeen in seconds, as time.time() returns it',
    chapter: 'real-time/09-pub-sub.md#presence-is-an-opinion',
    file: 'chat/presence.py',
    replace: [
      [
        'wall_clock(self._config) - round(member.silent_ms())',
        'round((wall_clock(self._config) - member.silent_ms()) / 1000)',
      ],
    ],
  },
  {
    id: 'skips-the-silent',
    mistake: 'sends nothing to members that have missed a heartbeat, because they might be dead',
    file: 'chat/publish.py',
    replace: [['        else:\n', '        elif member.silent_ms() < 5000:\n']],
  },
  {
    id: 'spares-slow-readers',
    mistake: "doesn't give up on a silent client as long as data is waiting for it",
    file: 'chat/heartbeat.py',
    replace: [['> timeout_ms:', '> timeout_ms and connection.buffered_bytes() == 0:']],
  },
  {
    id: 'looks-once-a-second',
    mistake: "looks at a member's buffer only once a second, and a lot can pile up in between",
    file: 'chat/publish.py',
    replace: [
      [
        '        if member.buffered_bytes() > max_buffer_bytes:\n',
        '        at, waiting = LOOKED.get(member, (0.0, 0))\n        if member not in LOOKED or time.monotonic() - at >= 1:\n            at, waiting = LOOKED[member] = (time.monotonic(), member.buffered_bytes())\n        if waiting > max_buffer_bytes:\n',
      ],
      [
        'def publish(',
        'LOOKED: WeakKeyDictionary[Connection, tuple[float, int]] = WeakKeyDictionary()\n\n\ndef publish(',
      ],
      [
        'from collections.abc import Callable, Sequence\n',
        'import time\nfrom collections.abc import Callable, Sequence\nfrom weakref import WeakKeyDictionary\n',
      ],
    ],
  },
  {
    id: 'a-hundred-a-sweep',
    mistake: 'gives up on at most a hundred silent clients at a time',
    file: 'chat/heartbeat.py',
    replace: [
      [
        '    for connection in connections:\n        if connection.silent_ms() > timeout_ms:\n            give_up(connection)\n',
        '    silent = [connection for connection in connections if connection.silent_ms() > timeout_ms]\n    for connection in silent[:100]:\n        give_up(connection)\n',
      ],
    ],
  },
  {
    id: 'sweep-after-a-freeze',
    mistake:
      'Skips a round after the server itself was frozen, because then everyone looks silent. But it forgets to note that this round is over, so it skips all later ones, too.',
    file: 'chat/heartbeat.py',
    replace: [
      [
        'from collections.abc import Callable, Sequence\n\nfrom chat.connection import Connection\n',
        'import time\nfrom collections.abc import Callable, Sequence\n\nfrom chat.connection import Connection\n\n# When sweep last looked, by time.monotonic().\n_last_look: float | None = None\n',
      ],
      [
        '    for connection in connections:\n',
        '    global _last_look\n    now = time.monotonic()\n    if _last_look is not None and (now - _last_look) * 1000 > 3 * timeout_ms:\n        # We were frozen ourselves, and their pings are still waiting to be read.\n        return\n    _last_look = now\n    for connection in connections:\n',
      ],
    ],
  },
  {
    id: 'join-is-a-sign-of-life',
    mistake:
      'Counts a join as a sign of life. But only pings count, so a client that never sends one stays online for as long as it joins rooms.',
    file: 'chat/rooms.py',
    replace: [
      [
        '        connection.room_ids.add(room_id)\n',
        "        connection.room_ids.add(room_id)\n        # We've just heard from it.\n        connection.heard()\n",
      ],
    ],
  },
  {
    id: 'sweep-silent-users',
    mistake:
      "Collects the names of silent users, and gives up on all their connections. So a laptop that's asleep also throws out the same user's phone.",
    file: 'chat/heartbeat.py',
    replace: [
      [
        '    for connection in connections:\n',
        '    silent = {connection.user_id for connection in connections if connection.silent_ms() > timeout_ms}\n    for connection in connections:\n',
      ],
      ['        if connection.silent_ms() > timeout_ms:\n', '        if connection.user_id in silent:\n'],
    ],
  },
  {
    id: 'no-news-about-yourself',
    mistake:
      'Leaves out presence updates about the member itself. But everyone in the room gets them, and a client counts on that.',
    file: 'chat/publish.py',
    replace: [
      [
        'from collections.abc import Callable, Sequence\n',
        'import json\nfrom collections.abc import Callable, Sequence\n',
      ],
      [
        '        if member.buffered_bytes() > max_buffer_bytes:\n',
        '        # Nobody needs to be told that they\'re online themselves.\n        about_them = \'{"type":"presence","userId":\' + json.dumps(member.user_id) + ","\n        if broadcast.text.startswith(about_them):\n            continue\n        if member.buffered_bytes() > max_buffer_bytes:\n',
      ],
    ],
  },
  {
    id: 'room-names-as-patterns',
    mistake:
      "Treats a room's name as a pattern. But a name can contain anything, so a client that joins `lunch?` also gets what's said in `lunch!`.",
    file: 'chat/rooms.py',
    replace: [
      [
        'from chat.connection import Connection\n',
        'from fnmatch import filter as matching\n\nfrom chat.connection import Connection\n',
      ],
      [
        '        self._members.setdefault(room_id, set()).add(connection)\n        connection.room_ids.add(room_id)\n',
        '        # Exercise 9.7: `sport.*` subscribes to all rooms that start with `sport.`.\n        for each in {room_id, *matching(self._members, room_id)}:\n            self._members.setdefault(each, set()).add(connection)\n            connection.room_ids.add(each)\n',
      ],
    ],
  },
  {
    id: 'room-and-user-joined-with-nul',
    mistake: 'counts connections under the room and the user joined with a NUL character',
    file: 'chat/rooms.py',
    replace: [
      [
        `        self._members: dict[str, set[Connection]] = {}
`,
        `        self._members: dict[str, set[Connection]] = {}
        # How many connections a user has in a room.
        self._windows: dict[str, int] = {}
`,
      ],
      [
        `        was_there = self._has_user(connection.user_id, room_id)
        self._members.setdefault(room_id, set()).add(connection)
        connection.room_ids.add(room_id)
        return not was_there
`,
        `        members = self._members.setdefault(room_id, set())
        if connection in members:
            return False
        members.add(connection)
        connection.room_ids.add(room_id)
        key = f"{room_id}\\0{connection.user_id}"
        self._windows[key] = self._windows.get(key, 0) + 1
        return self._windows[key] == 1
`,
      ],
      [
        `        was_there = connection in members
        members.discard(connection)
        connection.room_ids.discard(room_id)
        if not members:
            self._members.pop(room_id, None)
        return was_there and not self._has_user(connection.user_id, room_id)
`,
        `        if connection not in members:
            return False
        members.discard(connection)
        connection.room_ids.discard(room_id)
        if not members:
            self._members.pop(room_id, None)
        key = f"{room_id}\\0{connection.user_id}"
        self._windows[key] -= 1
        if self._windows[key] > 0:
            return False
        del self._windows[key]
        return True
`,
      ],
    ],
  },
  {
    id: 'asking-creates-the-room',
    mistake: 'creates a room when somebody asks who is in it',
    file: 'chat/rooms.py',
    replace: [
      [
        `from chat.connection import Connection
`,
        `from collections import defaultdict

from chat.connection import Connection
`,
      ],
      [
        `        self._members: dict[str, set[Connection]] = {}
`,
        `        self._members: defaultdict[str, set[Connection]] = defaultdict(set)
`,
      ],
      [
        `        return list(self._members.get(room_id, ()))
`,
        `        return list(self._members[room_id])
`,
      ],
      [
        `        self._members.setdefault(room_id, set()).add(connection)
`,
        `        self._members[room_id].add(connection)
`,
      ],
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
        was_there = connection in members
        members.discard(connection)
        connection.room_ids.discard(room_id)
        is_gone = was_there and not self._has_user(connection.user_id, room_id)
        if not members:
            del self._members[room_id]
        return is_gone
`,
      ],
    ],
  },
  {
    id: 'last-seen-of-first-connection',
    mistake: "takes a user's lastSeen from their first connection, not from the one with the latest ping",
    file: 'chat/presence.py',
    replace: [
      [
        '            known = users.get(presence.user_id)\n            if known is None or presence.last_seen > known.last_seen:\n                users[presence.user_id] = presence\n',
        '            users.setdefault(presence.user_id, presence)\n',
      ],
    ],
  },
  {
    id: 'no-presence-of-unknown-room',
    mistake: 'fails to list who is in a room that nobody has ever joined',
    chapter: 'promises/chat.md#http-api',
    file: 'chat/rooms.py',
    replace: [
      ['list(self._members.get(room_id, ()))', 'list(self._members[room_id])'],
      ['        if not members:\n            self._members.pop(room_id, None)\n', ''],
    ],
  },
  {
    id: 'drops-readers-recursively',
    mistake:
      'takes a slow reader out of its rooms in the middle of a broadcast, which drops the next one, and so on',
    chapter: 'promises/chat.md#slow-reader',
    file: 'chat/chat.py',
    replace: [
      [
        'asyncio.get_running_loop().call_soon(self._remove_from_rooms, connection)',
        'self._remove_from_rooms(connection)',
      ],
    ],
  },
];
