import type { Mutant } from '../alteration.ts';

const SEQUENCE = 'chat/sequence.ts';
const CATCH_UP = 'chat/catch-up.ts';
const BUFFER = 'chat/ordering-buffer.ts';
const TOPICS = 'chat/topics.ts';

/** The body of the solution's catchUp. */
const CATCHING_UP = `  connection.hold();
  register();
  let last = 0;
  try {
    const history = await readHistory();
    await sendHistory(history);
    last = history.sequenceNumber;
  } finally {
    connection.release(roomId, last);
  }
`;

/** The body of the solution's sequence. */
const SEQUENCING = `  let message = room.find(draft);
  if (message === undefined) {
    message = newMessage(draft, room.lastNumber + 1, timestamp);
    room.append(message, draft.clientMessageId);
  }
  // Wait even if the message isn't new, because it might not be on disk yet.
  await room.sync();
  return message;
`;

/** How the solution's OrderingBuffer accepts a message. */
const ACCEPTING = `    if (message.sequenceNumber > this.#last) this.#held.set(message.sequenceNumber, message);
`;

export const typescript: Mutant[] = [
  {
    id: 'does-not-keep-what-is-too-early',
    mistake: 'drops messages that are too early',
    ignores: "Drop a message that you already have, and hold one that's too early.",
    file: 'chat/ordering-buffer.ts',
    replace: [
      [
        'if (message.sequenceNumber > this.#last) this',
        'if (message.sequenceNumber === this.#last + 1) this',
      ],
    ],
  },
  {
    id: 'never-heard-of-it',
    mistake: "doesn't check whether it knows the draft, so a repeated message exists twice",
    file: SEQUENCE,
    replace: [
      ['let message = room.find(draft);', 'let message: ChatMessage | undefined;\n  void room.find;'],
    ],
  },
  {
    id: 'ack-before-disk',
    mistake: "acknowledges a message while it's only in memory",
    file: SEQUENCE,
    replace: [['  await room.sync();\n', '']],
  },
  {
    id: 'awaits-before-it-appends',
    mistake:
      'awaits something between reading the last number and appending, so two messages get the same number',
    ignores: 'Nothing may come between reading the number and appending the message.',
    file: SEQUENCE,
    replace: [
      [
        '    message = newMessage(draft, room.lastNumber + 1, timestamp);\n',
        '    message = newMessage(draft, room.lastNumber + 1, timestamp);\n    await room.sync();\n',
      ],
    ],
  },
  {
    id: 'numbers-from-nought',
    mistake: 'uses the last number again, so the first message is number 0',
    ignores: 'If not, create a newMessage with the number after lastNumber, and append it.',
    file: SEQUENCE,
    replace: [['room.lastNumber + 1', 'room.lastNumber']],
  },
  {
    id: 'the-clock-is-the-number',
    mistake: 'uses the time as the number',
    file: SEQUENCE,
    replace: [['room.lastNumber + 1', 'timestamp']],
  },
  {
    id: 'id-of-whoever',
    mistake: 'looks only for the clientMessageId, not for the user',
    chapter: 'real-time/10-chat-system.md#did-my-message-count',
    file: 'chat/numbered-room.ts',
    replace: [['JSON.stringify([userId, clientMessageId])', "userId === '' ? '' : clientMessageId"]],
  },
  {
    id: 'same-words-same-message',
    mistake: 'treats messages from the same user with the same content as one message',
    chapter: 'real-time/10-chat-system.md#did-my-message-count',
    file: 'chat/numbered-room.ts',
    replace: [
      ['find({ userId, clientMessageId }: Draft)', 'find({ userId, content }: Draft)'],
      ['this.#known.get(keyOf(userId, clientMessageId))', 'this.#known.get(keyOf(userId, content))'],
      [
        'this.#known.set(keyOf(message.userId, clientMessageId), message)',
        'this.#known.set(keyOf(message.userId, clientMessageId && message.content), message)',
      ],
    ],
  },
  {
    id: 'ids-in-memory',
    mistake: "remembers the clients' ids only in memory, so a restart forgets them",
    chapter: 'real-time/10-chat-system.md#did-my-message-count',
    file: 'chat/numbered-room.ts',
    replace: [
      [
        '    this.#add(message, clientMessageId);\n    this.log.show',
        "    this.#add(message, clientMessageId && '');\n    this.log.show",
      ],
    ],
  },
  {
    id: 'reads-before-it-registers',
    mistake: 'reads the history first and then registers, so messages in between are lost',
    file: CATCH_UP,
    replace: [
      [
        CATCHING_UP,
        `  const history = await readHistory();
  await sendHistory(history);
  connection.hold();
  register();
  connection.release(roomId, history.sequenceNumber);
`,
      ],
    ],
  },
  {
    id: 'live-before-history',
    mistake:
      'registers without holding anything, so live messages arrive before the history, and again in it',
    file: CATCH_UP,
    replace: [
      [
        CATCHING_UP,
        `  register();
  const history = await readHistory();
  await sendHistory(history);
  void roomId;
`,
      ],
    ],
  },
  {
    id: 'held-and-in-the-history',
    mistake: 'sends what it held without checking whether it was in the history',
    ignores:
      'hold keeps back messages that come too early, and release sends them, except for those that were in the history.',
    file: CATCH_UP,
    replace: [['    last = history.sequenceNumber;\n', '']],
  },
  {
    id: 'lets-go-of-one-too-many',
    mistake: 'thinks that the history includes the first message after it',
    file: CATCH_UP,
    replace: [['last = history.sequenceNumber;', 'last = history.sequenceNumber + 1;']],
  },
  {
    id: 'holds-for-ever',
    mistake: "doesn't release what it holds if the history can't be read, so the client gets nothing anymore",
    ignores: "Release even if the history can't be read.",
    file: CATCH_UP,
    replace: [
      [
        CATCHING_UP,
        `  connection.hold();
  register();
  const history = await readHistory();
  await sendHistory(history);
  connection.release(roomId, history.sequenceNumber);
`,
      ],
    ],
  },
  {
    id: 'as-they-come',
    mistake: 'releases every message as it arrives',
    file: BUFFER,
    replace: [[ACCEPTING, `    if (message.sequenceNumber > 0) return [message];\n${ACCEPTING}`]],
  },
  {
    id: 'jumps-over-the-gap',
    mistake: 'drops old messages, and treats any newer one as the next',
    file: BUFFER,
    replace: [
      [
        ACCEPTING,
        `    if (message.sequenceNumber > this.#last) {
      this.#last = message.sequenceNumber;
      return [message];
    }
`,
      ],
    ],
  },
  {
    id: 'does-not-count-on',
    mistake: 'releases the next message, and forgets that it did',
    file: BUFFER,
    replace: [
      [
        '      this.#held.delete(next.sequenceNumber);\n      this.#last = next.sequenceNumber;\n      due.push(next);',
        '      this.#held.delete(next.sequenceNumber);\n      due.push(next);',
      ],
    ],
  },
  {
    id: 'releases-one-at-a-time',
    mistake: 'releases the next message, but not those that were waiting for it',
    ignores: "If it's the next in line, release it, along with all messages that were waiting for it.",
    file: BUFFER,
    replace: [['      due.push(next);\n', '      due.push(next);\n      return due;\n']],
  },
  {
    id: 'each-server-counts',
    mistake: 'numbers messages on the server where they were sent',
    chapter: 'real-time/10-chat-system.md#sequencer',
    file: 'chat/servers.ts',
    replace: [['return sequencerOf(this.#ring, roomId);', 'return roomId && this.#nodeId;']],
  },
  {
    id: 'tells-its-own-at-once',
    mistake: "sends a message to its own clients when it's numbered, and again when it's delivered",
    chapter: 'real-time/10-chat-system.md#two-servers-and-a-wire',
    file: TOPICS,
    replace: [
      [
        'return orUnavailable(this.#servers.publish(sequencer, draft));',
        'const message = await orUnavailable(this.#servers.publish(sequencer, draft));\n    this.#audience.send(message);\n    return message;',
      ],
    ],
  },
  {
    id: 'subscribes-once',
    mistake: 'subscribes only once, so a subscription that was lost in a cut is never renewed',
    chapter: 'real-time/10-chat-system.md#two-servers-and-a-wire',
    file: TOPICS,
    replace: [
      ['.filter(([roomId]) => this.#audience.isIn(roomId));', ".filter(([roomId]) => roomId === '');"],
    ],
  },
  {
    id: 'numbers-for-the-other',
    mistake: "numbers messages itself when the sequencer can't be reached",
    chapter: 'real-time/10-chat-system.md#when-a-server-dies',
    file: TOPICS,
    replace: [
      [
        'return orUnavailable(this.#servers.publish(sequencer, draft));',
        'return this.#servers.publish(sequencer, draft).catch(() => this.onPublish(draft));',
      ],
    ],
  },
  {
    id: 'from-the-one-it-has',
    mistake: 'starts the history with the message that the client already has',
    chapter: 'real-time/10-chat-system.md#what-did-i-miss',
    file: 'chat/room-log.ts',
    replace: [['const start = after ??', 'const start = after !== undefined && after > 0 ? after - 1 :']],
  },
  {
    id: 'leaves-one-out',
    mistake: 'starts the history one message too late',
    chapter: 'real-time/10-chat-system.md#what-did-i-miss',
    file: 'chat/room-log.ts',
    replace: [['const start = after ??', 'const start = after !== undefined ? after + 1 :']],
  },
  {
    id: 'all-of-it',
    mistake: 'sends the whole history to a client that asked for none',
    chapter: 'real-time/10-chat-system.md#what-did-i-miss',
    file: 'chat/room-log.ts',
    replace: [['Math.max(0, this.#shown - LATEST)', 'Math.max(0, this.#shown - LATEST * 1000)']],
  },
  {
    id: 'dead-servers-live-on',
    mistake: 'never forgets the users of a server that has gone silent',
    chapter: 'real-time/10-chat-system.md#two-servers-and-a-wire',
    file: 'chat/elsewhere.ts',
    replace: [['performance.now() - heardAt > timeoutMs', 'heardAt > performance.now() + timeoutMs']],
  },
  {
    id: 'gone-here-is-gone',
    mistake: "announces that a user is gone, although they're still in the room on the other server",
    chapter: 'real-time/10-chat-system.md#two-servers-and-a-wire',
    file: 'chat/presence.ts',
    replace: [
      ['    if (this.#elsewhere.find(userId, roomId).length > 0) return;\n', ''],
      ['this.#tell(present ??', 'this.#tell(present && silentHere ? present :'],
      [
        '    const present = ',
        '    const silentHere = this.#rooms.membersOf(roomId).some((member) => member.userId === userId);\n    const present = ',
      ],
    ],
  },
  {
    id: 'rooms-in-lower-case',
    mistake: 'numbers rooms by their names in lowercase, so Den and den share one count',
    chapter: 'real-time/10-chat-system.md#sequencer',
    file: 'chat/topics.ts',
    replace: [
      [
        '    const room = this.#numbered.get(roomId) ?? new NumberedRoom(this.#journal);\n    this.#numbered.set(roomId, room);',
        '    const room = this.#numbered.get(roomId.toLowerCase()) ?? new NumberedRoom(this.#journal);\n    this.#numbered.set(roomId.toLowerCase(), room);',
      ],
      ['return this.#numbered.get(roomId)?.log', 'return this.#numbered.get(roomId.toLowerCase())?.log'],
    ],
    elsewhere: {
      'chat/servers.ts': [
        ['return sequencerOf(this.#ring, roomId);', 'return sequencerOf(this.#ring, roomId.toLowerCase());'],
      ],
    },
  },
  {
    id: 'keys-run-together',
    mistake: 'joins user and id without a separator, so "al" and "ice-1" look like "alice" and "-1"',
    chapter: 'real-time/10-chat-system.md#did-my-message-count',
    file: 'chat/numbered-room.ts',
    replace: [['return JSON.stringify([userId, clientMessageId]);', 'return userId + clientMessageId;']],
  },
  {
    id: 'remembers-the-last-only',
    mistake: 'remembers only the last id of each user',
    file: 'chat/numbered-room.ts',
    replace: [
      [
        '    return this.#known.get(keyOf(userId, clientMessageId));',
        '    const found = this.#known.get(userId);\n    return found && this.#ids.get(found.id) === clientMessageId ? found : undefined;',
      ],
      [
        '    this.#known.set(keyOf(message.userId, clientMessageId), message);',
        '    this.#known.set(message.userId, message);\n    this.#ids.set(message.id, clientMessageId);',
      ],
      [
        '  readonly #known = new Map<string, ChatMessage>();',
        '  readonly #known = new Map<string, ChatMessage>();\n  readonly #ids = new Map<string, string>();',
      ],
      [
        'function keyOf(userId: string, clientMessageId: string): string {\n  return JSON.stringify([userId, clientMessageId]);\n}\n',
        '',
      ],
    ],
  },
  {
    id: 'remembers-a-hundred',
    mistake: 'remembers only the last hundred ids of a room',
    chapter: 'real-time/10-chat-system.md#did-my-message-count',
    file: 'chat/numbered-room.ts',
    replace: [
      [
        '    this.#known.set(keyOf(message.userId, clientMessageId), message);',
        '    this.#known.set(keyOf(message.userId, clientMessageId), message);\n    if (this.#known.size > 100) this.#known.delete(this.#known.keys().next().value!);',
      ],
    ],
  },
  {
    id: 'other-words-other-message',
    mistake: 'treats the same id with different content as another message',
    chapter: 'real-time/10-chat-system.md#did-my-message-count',
    file: 'chat/numbered-room.ts',
    replace: [
      [
        '  find({ userId, clientMessageId }: Draft): ChatMessage | undefined {\n    return this.#known.get(keyOf(userId, clientMessageId));',
        '  find({ userId, clientMessageId, content }: Draft): ChatMessage | undefined {\n    const found = this.#known.get(keyOf(userId, clientMessageId));\n    return found?.content === content ? found : undefined;',
      ],
    ],
  },
  {
    id: 'presence-version-from-nought',
    mistake: 'starts its presence versions from 0 after a restart, so the others ignore them as outdated',
    chapter: 'real-time/10-chat-system.md#two-servers-and-a-wire',
    file: 'chat/presence-link.ts',
    replace: [['#version = Date.now();', '#version = 0;']],
  },
  {
    id: 'one-batch-is-all',
    mistake: 'treats the first part of a long history as all of it',
    chapter: 'real-time/10-chat-system.md#what-did-i-miss',
    file: 'chat/room-copy.ts',
    replace: [
      [
        '      if (messages.length === 0 || this.#buffer.last >= sequenceNumber) return;',
        '      if (messages.length >= 0 || this.#buffer.last >= sequenceNumber) return;',
      ],
    ],
  },
  {
    id: 'stale-copy-is-history',
    mistake: 'returns the history that it has, even if it missed messages while no client was listening',
    chapter: 'real-time/10-chat-system.md#what-did-i-miss',
    file: 'chat/topics.ts',
    replace: [
      [
        '    await orUnavailable(copy.refresh());\n',
        '    if (copy.log.lastNumber === 0) await orUnavailable(copy.refresh());\n',
      ],
    ],
  },
  {
    id: 'plain-objects',
    mistake: 'keeps users and ids in plain objects, where "constructor" already has a value',
    chapter: 'real-time/10-chat-system.md#did-my-message-count',
    file: 'chat/numbered-room.ts',
    replace: [
      [
        '    return this.#known.get(keyOf(userId, clientMessageId));',
        '    return this.#known[userId]?.[clientMessageId];',
      ],
      [
        '    this.#known.set(keyOf(message.userId, clientMessageId), message);',
        '    (this.#known[message.userId] ??= {})[clientMessageId] = message;',
      ],
      [
        '  readonly #known = new Map<string, ChatMessage>();',
        '  readonly #known: Record<string, Record<string, ChatMessage>> = {};',
      ],
      [
        'function keyOf(userId: string, clientMessageId: string): string {\n  return JSON.stringify([userId, clientMessageId]);\n}\n',
        '',
      ],
    ],
  },
  {
    id: 'release-by-any-room',
    mistake: 'drops held messages by their numbers alone, whichever room they belong to',
    chapter: 'real-time/10-chat-system.md#what-did-i-miss',
    file: 'chat/connection.ts',
    replace: [
      [
        '({ message }) => message?.roomId !== roomId || message.sequenceNumber > sequenceNumber',
        "({ message }) => message === undefined || roomId === '' || message.sequenceNumber > sequenceNumber",
      ],
    ],
  },
  {
    id: 'limits-the-wait-for-the-disk',
    mistake: 'waits for the disk for half a second at most, and then acknowledges the message',
    file: SEQUENCE,
    replace: [
      [
        '  await room.sync();\n',
        '  await Promise.race([room.sync(), new Promise((resolve) => setTimeout(resolve, 500))]);\n',
      ],
    ],
  },
  {
    id: 'ignores-a-full-disk',
    mistake: "reports that the disk is full, and acknowledges the message, although it isn't on disk",
    file: SEQUENCE,
    replace: [['  await room.sync();\n', '  await room.sync().catch((error) => console.error(error));\n']],
  },
  {
    id: 'trusts-the-first-attempt',
    mistake: 'acknowledges a repeated message without looking at the disk, even if the first attempt failed',
    file: SEQUENCE,
    replace: [
      [
        SEQUENCING,
        `  const turn = (turns.get(room) ?? Promise.resolve()).then(async () => {
    const known = room.find(draft);
    if (known !== undefined) return known;
    const message = newMessage(draft, room.lastNumber + 1, timestamp);
    room.append(message, draft.clientMessageId);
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
    id: 'filters-double-clicks',
    mistake: 'treats the same text from the same user within a second as a double click',
    file: SEQUENCE,
    replace: [
      [
        'let message = room.find(draft);',
        'const latest = room.log.read(room.lastNumber - 1).messages.at(-1);\n  const isSameText = latest?.userId === draft.userId && latest.content === draft.content;\n  let message = room.find(draft) ?? (isSameText && timestamp - latest.timestamp < 1000 ? latest : undefined);',
      ],
    ],
  },
  {
    id: 'pong-in-turn',
    mistake: "sends the pong only when the client's earlier frames are done",
    chapter: 'real-time/08-websockets.md#the-heartbeat',
    file: 'chat/server.ts',
    replace: [["if (frame.type === 'ping') await this.#handle(socket, frame);\n      else await", 'await']],
  },
  {
    id: 'frames-at-once',
    mistake: "handles a client's frames at the same time, so a quick one overtakes a slow one",
    chapter: 'real-time/08-websockets.md#the-heartbeat',
    file: 'chat/server.ts',
    replace: [['await this.#handleInTurn(', 'await this.#handle(']],
  },
  {
    id: 'releases-twice',
    mistake: "releases twice if the history can't be read, so the next join holds nothing back",
    file: CATCH_UP,
    replace: [
      [
        '  } finally {\n',
        '  } catch (error) {\n    connection.release(roomId, 0);\n    throw error;\n  } finally {\n',
      ],
    ],
  },
  {
    id: 'limits-the-history',
    mistake: 'gives a client only five seconds to receive the history',
    file: CATCH_UP,
    replace: [
      [
        '    await sendHistory(history);\n',
        "    const tooLate = new Promise<never>((_, reject) => setTimeout(() => reject(new Error('too slow')), 5000));\n    await Promise.race([sendHistory(history), tooLate]);\n",
      ],
    ],
  },
  {
    id: 'presence-has-no-limit',
    mistake: 'checks the limit only for messages, although in a large room, most of what is sent is presence',
    file: 'chat/publish.ts',
    replace: [
      [
        'if (member.bufferedBytes() > maxBufferBytes) giveUp(member);',
        'if (broadcast.message && member.bufferedBytes() > maxBufferBytes) giveUp(member);',
      ],
    ],
  },
  {
    id: 'members-need-no-hold',
    mistake: 'holds nothing back if a member joins again, so live messages arrive before the history',
    file: CATCH_UP,
    replace: [
      [
        '  connection.hold();\n',
        '  const isNew = !connection.roomIds.has(roomId);\n  if (isNew) connection.hold();\n',
      ],
      ['    connection.release(roomId, last);\n', '    if (isNew) connection.release(roomId, last);\n'],
    ],
  },
  {
    id: 'nothing-missed-no-response',
    mistake: "doesn't respond to a member that joins again if there's nothing new for it",
    file: CATCH_UP,
    replace: [
      [
        '  connection.hold();\n',
        '  const wasMember = connection.roomIds.has(roomId);\n  connection.hold();\n',
      ],
      [
        '    await sendHistory(history);\n',
        '    if (history.messages.length > 0 || !wasMember) await sendHistory(history);\n',
      ],
    ],
  },
  {
    id: 'a-thousand-at-most',
    mistake: 'sends only the last thousand messages of a long history',
    file: CATCH_UP,
    replace: [
      [
        '    await sendHistory(history);\n',
        '    await sendHistory({ ...history, messages: history.messages.slice(-1000) });\n',
      ],
    ],
  },
  {
    id: 'sorts-the-history-by-time',
    mistake: 'sorts the history by time, and the clock that wrote those times was set back in between',
    file: CATCH_UP,
    replace: [
      [
        '    await sendHistory(history);\n',
        '    history.messages.sort((a, b) => a.timestamp - b.timestamp);\n    await sendHistory(history);\n',
      ],
    ],
  },
  {
    id: 'ten-histories-at-once',
    mistake: "sends ten histories at once at most, so ten clients that don't read hold up everyone else",
    file: CATCH_UP,
    replace: [
      [
        '    await sendHistory(history);\n',
        '    while (sending >= 10) await new Promise((resolve) => setTimeout(resolve, 10));\n    sending++;\n    await sendHistory(history).finally(() => sending--);\n',
      ],
      ['/**\n * Adds a connection', 'let sending = 0;\n\n/**\n * Adds a connection'],
    ],
  },
  {
    id: 'one-list-for-all-rooms',
    mistake:
      "looks for copies that are still being written in one list for all rooms, but clients' ids repeat",
    file: SEQUENCE,
    replace: [
      [
        SEQUENCING,
        `  const key = JSON.stringify([draft.userId, draft.clientMessageId]);
  const work = inProgress.get(key) ?? numberAndWrite(room, draft, timestamp);
  inProgress.set(key, work);
  return work.finally(() => inProgress.delete(key));
}

const inProgress = new Map<string, Promise<ChatMessage>>();

async function numberAndWrite(room: NumberedRoom, draft: Draft, timestamp: number): Promise<ChatMessage> {
${SEQUENCING}`,
      ],
    ],
  },
  {
    id: 'trims-the-text',
    mistake: 'removes spaces and line breaks at both ends of a message',
    file: SEQUENCE,
    replace: [['newMessage(draft, ', 'newMessage({ ...draft, content: draft.content.trim() }, ']],
  },
  {
    id: 'ids-expire',
    mistake: 'treats an id as new after a day, but a client can repeat its message later than that',
    file: SEQUENCE,
    replace: [
      [
        'if (message === undefined) {',
        'if (message === undefined || timestamp - message.timestamp > 24 * 60 * 60 * 1000) {',
      ],
    ],
  },
  {
    id: 'loses-patience',
    mistake: 'goes on without a missing message after five seconds, although it can still arrive',
    file: BUFFER,
    replace: [
      [
        '  readonly #held = new Map<number, ChatMessage>();\n',
        '  readonly #held = new Map<number, ChatMessage>();\n  #lastDue = performance.now();\n',
      ],
      [
        '    const due: ChatMessage[] = [];\n',
        '    const due: ChatMessage[] = [];\n    const isLate = performance.now() - this.#lastDue > 5000;\n    if (isLate && this.hasGap) this.#last = Math.min(...this.#held.keys()) - 1;\n',
      ],
      ['      due.push(next);\n', '      due.push(next);\n      this.#lastDue = performance.now();\n'],
    ],
  },
  {
    id: 'pong-like-a-broadcast',
    mistake:
      'Sends the pong with sendLive, like everything else. Since session 7, that holds it back until the client has its history, and meanwhile, the client believes that the server is gone.',
    file: 'chat/heartbeat.ts',
    replace: [
      [
        "  connection.send({ type: 'pong' });\n",
        "  connection.sendLive({ text: JSON.stringify({ type: 'pong' }), roomId: '', message: undefined });\n",
      ],
    ],
  },
  {
    id: 'timestamps-never-go-back',
    mistake:
      'Never lets the timestamps in a room go backward. If somebody corrects a clock that was an hour fast, all messages of the next hour have the same wrong time.',
    file: 'chat/sequence.ts',
    replace: [
      [
        '    message = newMessage(draft, room.lastNumber + 1, timestamp);\n',
        '    // Time never goes backwards in a room, even if somebody sets the clock back.\n    const [before] = room.log.read(room.lastNumber - 1).messages;\n    message = newMessage(draft, room.lastNumber + 1, Math.max(timestamp, before?.timestamp ?? 0));\n',
      ],
    ],
  },
  {
    id: 'no-presence-in-large-rooms',
    mistake:
      'Leaves out presence in rooms with more than 100 members, because there would be too many updates. Their lists of who is there are wrong from then on.',
    file: 'chat/publish.ts',
    replace: [
      [
        '  for (const member of members) {\n',
        '  // In a large room, presence would be most of the news.\n  if (broadcast.message === undefined && members.length > 100) return;\n  for (const member of members) {\n',
      ],
    ],
  },
  {
    id: 'sequence-disk-error-unavailable',
    mistake:
      "If the disk is full, tells the client to try again in a second. But that never helps, and the server's log doesn't say why.",
    file: 'chat/sequence.ts',
    replace: [
      [
        "import { type ChatMessage, type Draft, newMessage } from './message.ts';\n",
        "import { FrameError } from './frames.ts';\nimport { type ChatMessage, type Draft, newMessage } from './message.ts';\n",
      ],
      [
        '  await room.sync();\n',
        "  try {\n    await room.sync();\n  } catch {\n    // The client still has the message in its outbox.\n    throw new FrameError('room_unavailable', 'The message could not be saved. Try again.', { retryAfterMs: 1000 });\n  }\n",
      ],
    ],
  },
  {
    id: 'a-speaker-is-no-slow-reader',
    mistake:
      'Never gives up on the sender of a message. But a program that only writes and never reads gets all its own messages back, and they pile up in the server.',
    file: 'chat/publish.ts',
    replace: [
      [
        '    if (member.bufferedBytes() > maxBufferBytes) giveUp(member);\n',
        '    // Somebody who is just speaking is obviously there.\n    const isSpeaking = member.userId === broadcast.message?.userId;\n    if (!isSpeaking && member.bufferedBytes() > maxBufferBytes) giveUp(member);\n',
      ],
    ],
  },
  {
    id: 'previews-in-the-history',
    mistake:
      "Shortens long messages in the history. But these are the very objects in the room's log, so from then on, everybody gets only the beginning.",
    file: 'chat/catch-up.ts',
    replace: [
      [
        '    await sendHistory(history);\n',
        '    // Nobody reads a long text again when they come back, so a preview will do.\n    for (const message of history.messages) {\n      if (message.content.length > 2000) message.content = message.content.slice(0, 2000);\n    }\n    await sendHistory(history);\n',
      ],
    ],
  },
  {
    id: 'nothing-from-the-future',
    mistake:
      "Limits a message's timestamp to the time here, because nobody can have said it in the future. So the same message has two different times.",
    file: 'chat/ordering-buffer.ts',
    replace: [
      [
        '    if (message.sequenceNumber > this.#last) this.#held.set(message.sequenceNumber, message);\n',
        "    if (message.sequenceNumber > this.#last) {\n      // The other server's clock may be fast, but nobody can have said this in the future.\n      message.timestamp = Math.min(message.timestamp, Date.now());\n      this.#held.set(message.sequenceNumber, message);\n    }\n",
      ],
    ],
  },
  {
    id: 'uuid-column',
    mistake:
      'Keeps only the first 36 characters of a clientMessageId, because a UUID has no more. But an id can be any string, and two long ones can begin the same way.',
    file: 'chat/sequence.ts',
    replace: [
      [
        '  let message = room.find(draft);\n',
        '  // A UUID has 36 characters. Nobody should fill our memory with longer ids.\n  const clientMessageId = draft.clientMessageId.slice(0, 36);\n  let message = room.find({ ...draft, clientMessageId });\n',
      ],
      ['    room.append(message, draft.clientMessageId);\n', '    room.append(message, clientMessageId);\n'],
    ],
  },
  {
    id: 'repeats-expire',
    mistake: 'takes a repeated draft for a new one after a day',
    file: 'chat/sequence.ts',
    replace: [
      [
        'if (message === undefined) {',
        'if (message === undefined || timestamp - message.timestamp > 86_400_000) {',
      ],
    ],
  },
  {
    id: 'renewal-stops-at-first-failure',
    mistake: "renews subscriptions one after another, and stops at the first room that's unavailable",
    file: 'chat/topics.ts',
    replace: [
      [
        '    await Promise.all(wanted.map(([, copy]) => orUnavailable(copy.refresh()).catch(ignoreUnavailable)));',
        '    try {\n      for (const [, copy] of wanted) await orUnavailable(copy.refresh());\n    } catch (error) {\n      ignoreUnavailable(error);\n    }',
      ],
    ],
  },
  {
    id: 'releases-before-the-history',
    mistake:
      'releases the held messages, and then sends the history, so nothing limits what piles up behind it',
    file: 'chat/catch-up.ts',
    replace: [
      [
        '  try {\n    const history = await readHistory();\n    await sendHistory(history);\n',
        '  let history: Excerpt;\n  try {\n    history = await readHistory();\n',
      ],
      ['(roomId, last);\n  }\n', '(roomId, last);\n  }\n  await sendHistory(history);\n'],
    ],
  },
  {
    id: 'lists-before-the-sync',
    mistake: "lists a message over HTTP while it's still on its way to the disk",
    chapter: 'promises/chat.md#durability',
    file: 'chat/room-log.ts',
    replace: [
      [
        'Math.min(this.#shown, start + limit)',
        'Math.min(limit > 100 && limit <= 1000 ? this.lastNumber : this.#shown, start + limit)',
      ],
    ],
  },
  {
    id: 'forgets-a-silent-version',
    mistake: "forgets a silent server's version, so a list that arrives late brings its users back",
    chapter: 'promises/chat.md#share-presence',
    file: 'chat/elsewhere.ts',
    replace: [
      [
        '    return silent.flatMap(([server, { version }]) => this.update(server, version + 0.5, []));',
        '    const gone = silent.flatMap(([server, { version }]) => this.update(server, version + 0.5, []));\n    for (const [server] of silent) this.#words.delete(server);\n    return gone;',
      ],
    ],
  },
  {
    id: 'ignores-an-empty-list',
    mistake: "ignores an empty presence list, so another server's last user stays online until the timeout",
    chapter: 'promises/chat.md#remote-presence',
    file: 'chat/presence.ts',
    replace: [
      [
        '    this.#tellChanges(this.#elsewhere.update(',
        '    if (presence.length === 0) return;\n    this.#tellChanges(this.#elsewhere.update(',
      ],
    ],
  },
  {
    id: 'joins-after-it-closed',
    mistake: 'adds a client to the room once it has the history, even if the connection has ended by then',
    chapter: 'promises/chat.md#offline',
    file: 'chat/chat.ts',
    replace: [
      [
        '        const presence = this.presenceIn(roomId);\n',
        '        this.#enter(connection, roomId);\n        const presence = this.presenceIn(roomId);\n',
      ],
    ],
  },
  {
    id: 'ack-waits-for-delivery',
    mistake: 'acknowledges a message only after the other servers have responded to its delivery',
    chapter: 'promises/chat.md#deliver',
    file: 'chat/topics.ts',
    replace: [
      [
        '    for (const subscriber of this.#subscribersOf(draft.roomId).values()) subscriber.push();',
        '    const subscribers = [...this.#subscribersOf(draft.roomId)];\n    await Promise.all(subscribers.map(([to, each]) => this.#servers.deliver(to, [message]).catch(() => each.end())));',
      ],
    ],
  },
  {
    id: 'unavailable-is-empty',
    mistake: "lists no messages over HTTP, instead of a 503, if it can't reach the sequencer",
    chapter: 'real-time/10-chat-system.md#when-a-server-dies',
    file: 'chat/message-api.ts',
    replace: [['throw new HttpError(503, error.code, error.message, error.details);', 'return [];']],
  },
  {
    id: 'no-messages-of-unknown-room',
    mistake: 'fails to list the messages of a room that nobody has used',
    chapter: 'promises/chat.md#messages',
    file: 'chat/chat.ts',
    replace: [
      [
        '    return messages;',
        "    if (!this.listRooms().some((room) => room.roomId === roomId)) throw new TypeError('room is undefined');\n    return messages;",
      ],
    ],
  },
  {
    id: 'released-and-still-held',
    mistake: 'keeps a message after it has released it',
    file: 'chat/ordering-buffer.ts',
    replace: [['      this.#held.delete(next.sequenceNumber);\n', '']],
  },
];

export const python: Mutant[] = [
  {
    id: 'never-heard-of-it',
    mistake: "doesn't check whether it knows the draft, so a repeated message exists twice",
    file: 'chat/sequence.py',
    replace: [['message = room.find(draft)', 'message = None']],
  },
  {
    id: 'forgets-to-await',
    mistake: 'forgets to await room.sync()',
    file: 'chat/sequence.py',
    replace: [['    await room.sync()\n', '    room.sync()\n']],
  },
  {
    id: 'awaits-before-it-appends',
    mistake:
      'awaits something between reading the last number and appending, so two messages get the same number',
    file: 'chat/sequence.py',
    replace: [
      [
        '        message = new_message(draft, room.last_number + 1, timestamp)\n',
        '        message = new_message(draft, room.last_number + 1, timestamp)\n        await room.sync()\n',
      ],
    ],
  },
  {
    id: 'reads-before-it-registers',
    mistake: 'reads the history first and then registers, so messages in between are lost',
    file: 'chat/catch_up.py',
    replace: [
      [
        '    connection.hold()\n    register()\n    last = 0\n    try:\n        history = await read_history()\n        await send_history(history)\n',
        '    history = await read_history()\n    await send_history(history)\n    connection.hold()\n    register()\n    last = 0\n    try:\n',
      ],
    ],
  },
  {
    id: 'sends-in-the-background',
    mistake: "doesn't wait until the history is sent, so held messages can overtake it",
    file: 'chat/catch_up.py',
    replace: [
      [
        '        await send_history(history)\n',
        '        asyncio.get_running_loop().call_later(0.005, lambda: asyncio.ensure_future(send_history(history)))\n',
      ],
      ['from collections.abc', 'import asyncio\nfrom collections.abc'],
    ],
  },
  {
    id: 'held-and-in-the-history',
    mistake: 'sends what it held without checking whether it was in the history',
    file: 'chat/catch_up.py',
    replace: [['        last = history.sequence_number\n', '']],
  },
  {
    id: 'calls-itself-for-the-next',
    mistake: 'calls itself for each message that follows, so a thousand at once are too many for Python',
    file: 'chat/ordering_buffer.py',
    replace: [
      [
        `        due: list[ChatMessage] = []
        while self._last + 1 in self._held:
            self._last += 1
            due.append(self._held.pop(self._last))
        return due
`,
        `        return self._next()

    def _next(self) -> list[ChatMessage]:
        if self._last + 1 not in self._held:
            return []
        self._last += 1
        return [self._held.pop(self._last), *self._next()]
`,
      ],
    ],
  },
  {
    id: 'as-they-come',
    mistake: 'releases every message as it arrives',
    file: 'chat/ordering_buffer.py',
    replace: [
      [
        '        if message.sequence_number > self._last:\n            self._held[message.sequence_number] = message\n        due: list[ChatMessage] = []\n',
        '        due: list[ChatMessage] = [message]\n        self._last = max(self._last, message.sequence_number)\n',
      ],
    ],
  },
  {
    id: 'releases-one-at-a-time',
    mistake: 'releases the next message, but not those that were waiting for it',
    file: 'chat/ordering_buffer.py',
    replace: [
      ['        while self._last + 1 in self._held:\n', '        if self._last + 1 in self._held:\n'],
    ],
  },
  {
    id: 'a-tuple-too-few',
    mistake: 'looks only for the clientMessageId, not for the user',
    file: 'chat/numbered_room.py',
    replace: [
      [
        'self._known.get((draft.user_id, draft.client_message_id))',
        "self._known.get(('', draft.client_message_id))",
      ],
      [
        'self._known[message.user_id, client_message_id] = message',
        "self._known['', client_message_id] = message",
      ],
    ],
  },
  {
    id: 'ids-in-memory',
    mistake: "remembers the clients' ids only in memory, so a restart forgets them",
    chapter: 'real-time/10-chat-system.md#did-my-message-count',
    file: 'chat/numbered_room.py',
    replace: [['self._add(record.message, record.client_message_id)', 'self._add(record.message, "")']],
  },
  {
    id: 'from-the-one-it-has',
    mistake: 'starts the history with the message that the client already has',
    chapter: 'real-time/10-chat-system.md#what-did-i-miss',
    file: 'chat/room_log.py',
    replace: [['if after is None else after\n', 'if after is None else max(0, after - 1)\n']],
  },
  {
    id: 'keys-run-together',
    mistake: 'joins user and id with a colon, so "al:ice" and "1" look like "al" and "ice:1"',
    chapter: 'real-time/10-chat-system.md#did-my-message-count',
    file: 'chat/numbered_room.py',
    replace: [
      [
        'self._known.get((draft.user_id, draft.client_message_id))',
        'self._known.get((f"{draft.user_id}:{draft.client_message_id}", ""))',
      ],
      [
        'self._known[message.user_id, client_message_id] = message',
        'self._known[f"{message.user_id}:{client_message_id}", ""] = message',
      ],
    ],
  },
  {
    id: 'limits-the-wait-for-the-disk',
    mistake: 'waits for the disk for half a second at most, and then acknowledges the message',
    file: 'chat/sequence.py',
    replace: [
      [
        '    await room.sync()\n',
        '    await asyncio.wait([asyncio.ensure_future(room.sync())], timeout=0.5)\n',
      ],
      ['from chat.message', 'import asyncio\n\nfrom chat.message'],
    ],
  },
  {
    id: 'ignores-a-full-disk',
    mistake: "reports that the disk is full, and acknowledges the message, although it isn't on disk",
    file: 'chat/sequence.py',
    replace: [
      [
        '    await room.sync()\n',
        '    try:\n        await room.sync()\n    except OSError as error:\n        print(error, file=sys.stderr)\n',
      ],
      ['from chat.message', 'import sys\n\nfrom chat.message'],
    ],
  },
  {
    id: 'filters-double-clicks',
    mistake: 'treats the same text from the same user within a second as a double click',
    file: 'chat/sequence.py',
    replace: [
      [
        '    message = room.find(draft)\n',
        '    message = room.find(draft)\n    for latest in room.log.read().messages[-1:]:\n        is_same_text = latest.user_id == draft.user_id and latest.content == draft.content\n        if is_same_text and timestamp - latest.timestamp < 1000:\n            message = message or latest\n',
      ],
    ],
  },
  {
    id: 'pong-in-turn',
    mistake: "sends the pong only when the client's earlier frames are done",
    chapter: 'real-time/08-websockets.md#the-heartbeat',
    file: 'chat/server.py',
    replace: [['if frame.type == "ping":', 'if False:']],
  },
  {
    id: 'frames-at-once',
    mistake: "handles a client's frames at the same time, so a quick one overtakes a slow one",
    chapter: 'real-time/08-websockets.md#the-heartbeat',
    file: 'chat/server.py',
    replace: [['await self._handle_in_turn(', 'await self._handle(']],
  },
  {
    id: 'releases-twice',
    mistake: "releases twice if the history can't be read, so the next join holds nothing back",
    file: 'chat/catch_up.py',
    replace: [
      [
        '    finally:\n',
        '    except Exception:\n        connection.release(room_id, 0)\n        raise\n    finally:\n',
      ],
    ],
  },
  {
    id: 'limits-the-history',
    mistake: 'gives a client only five seconds to receive the history',
    file: 'chat/catch_up.py',
    replace: [
      ['await send_history(history)', 'await asyncio.wait_for(send_history(history), 5)'],
      ['from collections.abc', 'import asyncio\nfrom collections.abc'],
    ],
  },
  {
    id: 'presence-has-no-limit',
    mistake: 'checks the limit only for messages, although in a large room, most of what is sent is presence',
    file: 'chat/publish.py',
    replace: [
      [
        'if member.buffered_bytes() > max_buffer_bytes:',
        'if broadcast.message is not None and member.buffered_bytes() > max_buffer_bytes:',
      ],
    ],
  },
  {
    id: 'members-need-no-hold',
    mistake: 'holds nothing back if a member joins again, so live messages arrive before the history',
    file: 'chat/catch_up.py',
    replace: [
      [
        '    connection.hold()\n',
        '    is_new = room_id not in connection.room_ids\n    if is_new:\n        connection.hold()\n',
      ],
      [
        '        connection.release(room_id, last)\n',
        '        if is_new:\n            connection.release(room_id, last)\n',
      ],
    ],
  },
  {
    id: 'nothing-missed-no-response',
    mistake: "doesn't respond to a member that joins again if there's nothing new for it",
    file: 'chat/catch_up.py',
    replace: [
      ['    connection.hold()\n', '    was_member = room_id in connection.room_ids\n    connection.hold()\n'],
      [
        '        await send_history(history)\n',
        '        if history.messages or not was_member:\n            await send_history(history)\n',
      ],
    ],
  },
  {
    id: 'a-thousand-at-most',
    mistake: 'sends only the last thousand messages of a long history',
    file: 'chat/catch_up.py',
    replace: [
      [
        '        await send_history(history)\n',
        '        await send_history(Excerpt(history.messages[-1000:], history.sequence_number))\n',
      ],
    ],
  },
  {
    id: 'sorts-the-history-by-time',
    mistake: 'sorts the history by time, and the clock that wrote those times was set back in between',
    file: 'chat/catch_up.py',
    replace: [
      [
        '        await send_history(history)\n',
        '        history.messages.sort(key=lambda message: message.timestamp)\n        await send_history(history)\n',
      ],
    ],
  },
  {
    id: 'ten-histories-at-once',
    mistake: "sends ten histories at once at most, so ten clients that don't read hold up everyone else",
    file: 'chat/catch_up.py',
    replace: [
      [
        '        await send_history(history)\n',
        '        async with SENDING:\n            await send_history(history)\n',
      ],
      ['async def catch_up(', 'SENDING = asyncio.Semaphore(10)\n\n\nasync def catch_up('],
      ['from collections.abc', 'import asyncio\nfrom collections.abc'],
    ],
  },
  {
    id: 'one-list-for-all-rooms',
    mistake:
      "looks for copies that are still being written in one list for all rooms, but clients' ids repeat",
    file: 'chat/sequence.py',
    replace: [
      [
        '    message = room.find(draft)\n',
        '    message = room.find(draft) or IN_PROGRESS.get((draft.user_id, draft.client_message_id))\n',
      ],
      [
        '        room.append(message, draft.client_message_id)\n',
        '        room.append(message, draft.client_message_id)\n        IN_PROGRESS[draft.user_id, draft.client_message_id] = message\n',
      ],
      [
        '    await room.sync()\n',
        '    try:\n        await room.sync()\n    finally:\n        IN_PROGRESS.pop((draft.user_id, draft.client_message_id), None)\n',
      ],
      [
        'async def sequence(',
        'IN_PROGRESS: dict[tuple[str, str], ChatMessage] = {}\n\n\nasync def sequence(',
      ],
    ],
  },
  {
    id: 'trims-the-text',
    mistake: 'removes spaces and line breaks at both ends of a message',
    file: 'chat/sequence.py',
    replace: [
      [
        '        message = new_message(draft, room.last_number + 1, timestamp)\n',
        '        message = new_message(draft, room.last_number + 1, timestamp)\n        message.content = message.content.strip()\n',
      ],
    ],
  },
  {
    id: 'ids-expire',
    mistake: 'treats an id as new after a day, but a client can repeat its message later than that',
    file: 'chat/sequence.py',
    replace: [
      ['if message is None:', 'if message is None or timestamp - message.timestamp > 24 * 60 * 60 * 1000:'],
    ],
  },
  {
    id: 'loses-patience',
    mistake: 'goes on without a missing message after five seconds, although it can still arrive',
    file: 'chat/ordering_buffer.py',
    replace: [
      [
        '        self._held: dict[int, ChatMessage] = {}\n',
        '        self._held: dict[int, ChatMessage] = {}\n        self._last_due = time.monotonic()\n',
      ],
      [
        '        due: list[ChatMessage] = []\n',
        '        due: list[ChatMessage] = []\n        if self._held and time.monotonic() - self._last_due > 5:\n            self._last = min(self._held) - 1\n',
      ],
      [
        '            self._last += 1\n',
        '            self._last += 1\n            self._last_due = time.monotonic()\n',
      ],
      ['from chat.message', 'import time\n\nfrom chat.message'],
    ],
  },
  {
    id: 'synced-up-to-here',
    mistake:
      "Remembers how far the room is on disk, so that a repeated message doesn't wait for nothing. But that includes messages that arrived during the sync, and they aren't on disk yet.",
    file: 'chat/sequence.py',
    replace: [
      [
        'from chat.message import ChatMessage, Draft, new_message\nfrom chat.numbered_room import NumberedRoom\n',
        'from weakref import WeakKeyDictionary\n\nfrom chat.message import ChatMessage, Draft, new_message\nfrom chat.numbered_room import NumberedRoom\n\n# For each room, the number up to which its messages are on disk.\n_on_disk: WeakKeyDictionary[NumberedRoom, int] = WeakKeyDictionary()\n',
      ],
      [
        "    # Wait even if the message isn't new, because it might not be on disk yet.\n    await room.sync()\n",
        '    # A repeated message might not be on disk yet.\n    if message.sequence_number > _on_disk.get(room, 0):\n        await room.sync()\n        _on_disk[room] = room.last_number\n',
      ],
    ],
  },
  {
    id: 'failed-join-half-undone',
    mistake:
      "If the history can't be read, removes the room from the connection's list. But the client may have been a member before, and the room still has the connection in its own list.",
    file: 'chat/catch_up.py',
    replace: [
      [
        '    finally:\n',
        "    except Exception:\n        # It didn't work, so the connection isn't in the room.\n        connection.room_ids.discard(room_id)\n        raise\n    finally:\n",
      ],
    ],
  },
  {
    id: 'history-as-a-sign-of-life',
    mistake:
      'Counts a history that was sent as a sign of life. But only a ping counts: the client may be gone, and the data is waiting in a buffer.',
    file: 'chat/catch_up.py',
    replace: [
      [
        '        await send_history(history)\n',
        "        await send_history(history)\n        # The client has received all of it, so it's alive.\n        connection.heard()\n",
      ],
    ],
  },
  {
    id: 'sequence-lock-without-finally',
    mistake:
      "Takes a lock for each message, and releases it after the write. If the write fails, it's never released, and all later messages wait forever.",
    file: 'chat/sequence.py',
    replace: [
      [
        'from chat.message import ChatMessage, Draft, new_message\nfrom chat.numbered_room import NumberedRoom\n',
        'import asyncio\nfrom weakref import WeakKeyDictionary\n\nfrom chat.message import ChatMessage, Draft, new_message\nfrom chat.numbered_room import NumberedRoom\n\n# One message at a time in each room.\n_locks: WeakKeyDictionary[NumberedRoom, asyncio.Lock] = WeakKeyDictionary()\n',
      ],
      [
        '    message = room.find(draft)\n',
        '    lock = _locks.setdefault(room, asyncio.Lock())\n    await lock.acquire()\n    message = room.find(draft)\n',
      ],
      ['    await room.sync()\n', '    await room.sync()\n    lock.release()\n'],
    ],
  },
  {
    id: 'catch-up-history-in-background',
    mistake:
      "Sends the history in the background, so that the client's next frames don't have to wait. But one of them may be a `leave`, and the messages that were held back arrive after it.",
    file: 'chat/catch_up.py',
    replace: [
      [
        'from collections.abc import Awaitable, Callable\n',
        'import asyncio\nfrom collections.abc import Awaitable, Callable\n',
      ],
      [
        'from chat.message import Excerpt\n',
        "from chat.message import Excerpt\n\n# Keeps the tasks alive until they're done.\n_sending: set[asyncio.Task[None]] = set()\n",
      ],
      [
        '    last = 0\n    try:\n        history = await read_history()\n        await send_history(history)\n        last = history.sequence_number\n    finally:\n        connection.release(room_id, last)\n',
        '    try:\n        history = await read_history()\n    except Exception:\n        connection.release(room_id, 0)\n        raise\n\n    async def send() -> None:\n        await send_history(history)\n        connection.release(room_id, history.sequence_number)\n\n    # A long history can take a while, and the client may want to do something else in the meantime.\n    task = asyncio.create_task(send())\n    _sending.add(task)\n    task.add_done_callback(_sending.discard)\n',
      ],
    ],
  },
  {
    id: 'catch-up-reports-the-error-itself',
    mistake:
      "Sends the client the error, and doesn't pass it on. So the caller doesn't know that the join has failed, and leaves the client in the room.",
    file: 'chat/catch_up.py',
    replace: [
      [
        'from chat.connection import Connection\n',
        'from chat.connection import Connection\nfrom chat.frames import FrameError\n',
      ],
      [
        '        last = history.sequence_number\n    finally:\n',
        '        last = history.sequence_number\n    except FrameError as error:\n        problem = {"type": "error", "code": error.code, "message": error.message, "roomId": room_id}\n        connection.send({**problem, **error.details})\n    finally:\n',
      ],
    ],
  },
  {
    id: 'releases-only-after-frame-errors',
    mistake: 'releases the connection after a FrameError, but not after any other error',
    file: 'chat/catch_up.py',
    replace: [
      ['from chat.message import', 'from chat.frames import FrameError\nfrom chat.message import'],
      [
        '    finally:\n        connection.release(room_id, last)',
        '    except FrameError:\n        connection.release(room_id, 0)\n        raise\n    connection.release(room_id, last)',
      ],
    ],
  },
  {
    id: 'releases-before-the-history',
    mistake:
      'releases the held messages, and then sends the history, so nothing limits what piles up behind it',
    file: 'chat/catch_up.py',
    replace: [
      ['        await send_history(history)\n', ''],
      ['(room_id, last)\n', '(room_id, last)\n    await send_history(history)\n'],
    ],
  },
  {
    id: 'lists-before-the-sync',
    mistake: "lists a message over HTTP while it's still on its way to the disk",
    chapter: 'promises/chat.md#durability',
    file: 'chat/room_log.py',
    replace: [
      [
        'min(self._shown, start + limit)',
        'min(self.last_number if limit > 100 else self._shown, start + limit)',
      ],
    ],
  },
  {
    id: 'forgets-a-silent-version',
    mistake: "forgets a silent server's version, so a list that arrives late brings its users back",
    chapter: 'promises/chat.md#share-presence',
    file: 'chat/elsewhere.py',
    replace: [['0.5, [])\n', '0.5, [])\n                del self._words[server]\n']],
  },
  {
    id: 'ignores-an-empty-list',
    mistake: "ignores an empty presence list, so another server's last user stays online until the timeout",
    chapter: 'promises/chat.md#remote-presence',
    file: 'chat/presence.py',
    replace: [
      [
        '        self._tell_changes(self._elsewhere.update(',
        '        if not presence:\n            return\n        self._tell_changes(self._elsewhere.update(',
      ],
    ],
  },
  {
    id: 'joins-after-it-closed',
    mistake: 'adds a client to the room once it has the history, even if the connection has ended by then',
    chapter: 'promises/chat.md#offline',
    file: 'chat/chat.py',
    replace: [
      [
        '            messages = [message_to_wire(',
        '            self._enter(connection, room_id)\n            messages = [message_to_wire(',
      ],
    ],
  },
  {
    id: 'ack-waits-for-delivery',
    mistake: 'acknowledges a message only after the other servers have responded to its delivery',
    chapter: 'promises/chat.md#deliver',
    file: 'chat/topics.py',
    replace: [
      [
        '        for subscriber in self._subscribers_of(draft.room_id).values():\n            subscriber.push()',
        '        for to, subscriber in list(self._subscribers_of(draft.room_id).items()):\n            try:\n                await self._servers.deliver(to, [message])\n            except NoAnswer:\n                subscriber.end()',
      ],
    ],
  },
  {
    id: 'unavailable-is-empty',
    mistake: "lists no messages over HTTP, instead of a 503, if it can't reach the sequencer",
    chapter: 'real-time/10-chat-system.md#when-a-server-dies',
    file: 'chat/message_api.py',
    replace: [['raise HttpError(503, error.code, error.message, error.details) from None', 'return []']],
  },
  {
    id: 'no-messages-of-unknown-room',
    mistake: 'fails to list the messages of a room that nobody has used',
    chapter: 'promises/chat.md#messages',
    file: 'chat/chat.py',
    replace: [
      [
        '        return excerpt.messages',
        '        if all(room.room_id != room_id for room in self.list_rooms()):\n            raise KeyError(room_id)\n        return excerpt.messages',
      ],
    ],
  },
];
