import type { Variant } from '../alteration.ts';

const SEQUENCE = 'chat/sequence.ts';
const BUFFER = 'chat/ordering-buffer.ts';
const TOPICS = 'chat/topics.ts';

const SEQUENCING = `  let message = room.find(draft);
  if (message === undefined) {
    message = newMessage(draft, room.lastNumber + 1, timestamp);
    room.append(message, draft.clientMessageId);
  }
  // Wait even if the message isn't new, because it might not be on disk yet.
  await room.sync();
  return message;
`;

export const typescript: Variant[] = [
  {
    id: 'goes-on-if-a-sync-fails',
    style: 'responds with errors after a sync has failed, instead of exiting',
    file: 'shared/storage.ts',
    replace: [['process.exit(1);', 'throw error;']],
  },
  {
    id: 'one-at-a-time',
    style: 'numbers and writes one message after another, with a queue for each room',
    file: SEQUENCE,
    replace: [
      [
        SEQUENCING,
        `  const turn = (turns.get(room) ?? Promise.resolve()).then(async () => {
    let message = room.find(draft);
    if (message === undefined) {
      message = newMessage(draft, room.lastNumber + 1, timestamp);
      room.append(message, draft.clientMessageId);
    }
    await room.sync();
    return message;
  });
  turns.set(
    room,
    turn.catch(() => {}),
  );
  return turn;
`,
      ],
      [
        '/**\n * Gives a message',
        'const turns = new WeakMap<NumberedRoom, Promise<unknown>>();\n\n/**\n * Gives a message',
      ],
    ],
  },
  {
    id: 'waits-for-company',
    style: 'waits a little before it writes, so that more messages go to disk at once',
    file: SEQUENCE,
    replace: [
      [
        '  await room.sync();\n',
        '  await new Promise((resolve) => setTimeout(resolve, 15));\n  await room.sync();\n',
      ],
    ],
  },
  {
    id: 'explains-disk-errors',
    style: "throws an error of its own if a message can't be written",
    file: SEQUENCE,
    replace: [
      [
        '  await room.sync();\n',
        "  await room.sync().catch(() => {\n    throw new Error('the message is not on disk');\n  });\n",
      ],
    ],
  },
  {
    id: 'registers-then-holds',
    style: 'registers first and then holds, without an await in between',
    file: 'chat/catch-up.ts',
    replace: [['  connection.hold();\n  register();\n', '  register();\n  connection.hold();\n']],
  },
  {
    id: 'keeps-a-sorted-list',
    style: 'keeps messages that are too early in a sorted list',
    file: BUFFER,
    replace: [
      [
        `    if (message.sequenceNumber > this.#last) this.#held.set(message.sequenceNumber, message);
`,
        `    if (message.sequenceNumber <= this.#last) return [];
    const waiting = [...this.#held.values(), message].sort((a, b) => a.sequenceNumber - b.sequenceNumber);
    this.#held.clear();
    for (const each of waiting) this.#held.set(each.sequenceNumber, each);
`,
      ],
    ],
  },
  {
    id: 'asks-once-more-itself',
    style: 'asks the sequencer a second time before it tells the client that the room is unavailable',
    file: TOPICS,
    replace: [
      [
        'return orUnavailable(this.#servers.publish(sequencer, draft));',
        'return orUnavailable(\n      this.#servers.publish(sequencer, draft).catch(() => this.#servers.publish(sequencer, draft)),\n    );',
      ],
    ],
  },
  {
    id: 'small-deliveries',
    style: 'delivers a few messages at a time',
    file: 'chat/subscriber.ts',
    replace: [['export const BATCH = 100;', 'export const BATCH = 10;']],
  },
  {
    id: 'another-ring',
    style: 'assigns rooms to servers by a different rule, the same on both',
    file: 'chat/servers.ts',
    replace: [
      [
        'return sequencerOf(this.#ring, roomId);',
        'const names = [this.#nodeId, ...this.names].sort();\n    const sum = [...roomId].reduce((n, each) => n + each.codePointAt(0)!, 0);\n    return names[sum % names.length]!;',
      ],
    ],
  },
  {
    id: 'each-alone',
    style: 'delivers each message separately, without waiting for the previous one',
    file: 'chat/subscriber.ts',
    replace: [
      [
        '        await this.#servers.deliver(this.#server, messages);\n        this.#has += messages.length;\n',
        '        this.#has += messages.length;\n        for (const message of messages) {\n          void this.#servers.deliver(this.#server, [message]).catch(() => this.end());\n        }\n',
      ],
    ],
  },
  {
    id: 'joins-from-its-copy',
    style:
      "lets clients join a room whose sequencer can't be reached if it has any of the room's messages, even fewer than they do",
    file: 'chat/topics.ts',
    replace: [
      [
        '    await orUnavailable(copy.refresh());\n',
        '    await orUnavailable(copy.refresh()).catch((error) => {\n      if (copy.log.lastNumber === 0) throw error;\n    });\n',
      ],
    ],
  },
  {
    id: 'acks-last',
    style: 'acknowledges a message a moment after everyone got it',
    file: 'chat/chat.ts',
    replace: [
      [
        "connection.send({ type: 'ack', clientMessageId: draft.clientMessageId, message })",
        "setTimeout(() => connection.send({ type: 'ack', clientMessageId: draft.clientMessageId, message }), 5)",
      ],
    ],
  },
  {
    id: 'nobody-left-to-send-it-to',
    style: "doesn't send the history if the client has disconnected while it was being read",
    file: 'chat/catch-up.ts',
    replace: [
      [
        `    await sendHistory(history);
`,
        `    // Reading can take seconds. A client that has disconnected since then isn't in the room anymore.
    if (connection.roomIds.has(roomId)) await sendHistory(history);
`,
      ],
    ],
  },
  {
    id: 'one-id-for-two-messages',
    style: 'refuses a clientMessageId that already belongs to a message with different content',
    file: 'chat/sequence.ts',
    replace: [
      [
        `import type { NumberedRoom } from './numbered-room.ts';
`,
        `import { FrameError } from './frames.ts';
import type { NumberedRoom } from './numbered-room.ts';
`,
      ],
      [
        `  if (message === undefined) {
`,
        `  if (message !== undefined && message.content !== draft.content) {
    throw new FrameError('bad_frame', 'This clientMessageId already belongs to another message.');
  }
  if (message === undefined) {
`,
      ],
    ],
  },
  {
    id: 'nobody-to-read-for',
    style: "reads no history if the connection isn't in the room after register, because then it has ended",
    file: 'chat/catch-up.ts',
    replace: [
      [
        '    const history = await readHistory();',
        `    // The connection has ended in the meantime, so it hasn't become a member.
    if (!connection.roomIds.has(roomId)) return;
    const history = await readHistory();`,
      ],
    ],
  },
];

export const python: Variant[] = [
  {
    id: 'explains-disk-errors',
    style: "raises an error of its own if a message can't be written",
    file: 'chat/sequence.py',
    replace: [
      [
        '    await room.sync()\n',
        '    try:\n        await room.sync()\n    except OSError as error:\n        raise RuntimeError("the message is not on disk") from error\n',
      ],
    ],
  },
  {
    id: 'one-at-a-time',
    style: "numbers and writes while it holds the room's lock",
    file: 'chat/sequence.py',
    replace: [
      [
        `    message = room.find(draft)
    if message is None:
        message = new_message(draft, room.last_number + 1, timestamp)
        room.append(message, draft.client_message_id)
    # Wait even if the message isn't new, because it might not be on disk yet.
    await room.sync()
    return message
`,
        `    async with LOCKS.setdefault(room, asyncio.Lock()):
        message = room.find(draft)
        if message is None:
            message = new_message(draft, room.last_number + 1, timestamp)
            room.append(message, draft.client_message_id)
        await room.sync()
        return message
`,
      ],
      [
        'async def sequence(',
        'LOCKS: weakref.WeakKeyDictionary[NumberedRoom, asyncio.Lock] = weakref.WeakKeyDictionary()\n\n\nasync def sequence(',
      ],
      ['from chat.message', 'import asyncio\nimport weakref\n\nfrom chat.message'],
    ],
  },
  {
    id: 'numbers-in-order',
    style: 'sorts the held messages, and releases them as long as the next number follows',
    file: 'chat/ordering_buffer.py',
    replace: [
      [
        `        while self._last + 1 in self._held:
            self._last += 1
            due.append(self._held.pop(self._last))
`,
        `        for number in sorted(self._held):
            if number != self._last + 1:
                break
            self._last = number
            due.append(self._held.pop(number))
`,
      ],
    ],
  },
];
