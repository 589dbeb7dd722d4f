import {
  type Check,
  type CheckContext,
  type ClientSocket,
  describeFrame,
  type EventuallyOptions,
  type Frame,
  lookAt,
  runs,
  type Step,
  type UncheckedJson,
} from '../../src/verify/authoring.ts';
import { brief } from '../shared/brief.ts';
import { IN_ORDER } from '../shared/invariants.ts';
import { tooBusy } from '../shared/too-busy.ts';
import { type ChatMessage, fieldsOf, readMessage } from './message.ts';
import { type Presence, type RoomView, Views } from './room-view.ts';

/** The interval between a client's heartbeats, ms. */
export const BEAT_MS = 200;

/** How long a working server may take to respond or to pass on a message, on an idle machine, ms. */
const WITHIN_MS = 5_000;
/** The close code for a client that was silent for too long. */
const HEARTBEAT_TIMEOUT = 4001;
/** How long a client waits before it tries an unavailable room again, ms. */
const RETRY_MS = 200;

export interface Joined {
  roomId: string;
  sequenceNumber: number;
  messages: ChatMessage[];
  presence: Presence[];
}

export interface ConnectOptions {
  /** Whether it sends no heartbeats. */
  silent?: boolean;
  /** For a user's second connection: its name in the timeline. */
  name?: string;
  /** Whether the server may give up on it because a busy machine delayed its heartbeats. */
  mayBeMissed?: boolean;
}

/** A user's connection. It sends heartbeats, and checks that messages arrive in the promised order. */
export class ChatClient {
  readonly user: string;
  readonly socket: ClientSocket;
  readonly #context: CheckContext;
  readonly #views: Views;
  readonly #mayBeMissed: boolean;
  /** By the message that `say` has returned: its ack. */
  readonly #acks = new Map<unknown, Frame>();
  #beat: NodeJS.Timeout | undefined;

  private constructor(context: CheckContext, user: string, socket: ClientSocket, mayBeMissed: boolean) {
    this.#context = context;
    this.#mayBeMissed = mayBeMissed;
    this.user = user;
    this.socket = socket;
    this.#views = new Views(socket.frames);
  }

  static async connect(
    context: CheckContext,
    node: string,
    user: string,
    options: ConnectOptions = {},
  ): Promise<ChatClient> {
    const { name = user } = options;
    return ChatClient.#begin(context, user, options, await context.connect(node, pathFor(user), name));
  }

  /** Connects, and joins a room. */
  static async enter(
    context: CheckContext,
    node: string,
    user: string,
    roomId: string,
    options?: ConnectOptions,
  ): Promise<ChatClient> {
    const client = await ChatClient.connect(context, node, user, options);
    await client.join(roomId);
    return client;
  }

  /** Like connect, but returns undefined if the connection doesn't open. */
  static async tryConnect(
    context: CheckContext,
    node: string,
    user: string,
    options: ConnectOptions = {},
  ): Promise<ChatClient | undefined> {
    const { name = user } = options;
    const socket = await context.tryConnect(node, pathFor(user), name);
    return socket && ChatClient.#begin(context, user, options, socket);
  }

  static #begin(
    context: CheckContext,
    user: string,
    options: ConnectOptions,
    socket: ClientSocket,
  ): ChatClient {
    const { silent = false, mayBeMissed = false } = options;
    const client = new ChatClient(context, user, socket, mayBeMissed);
    if (!silent) client.#startBeating();
    return client;
  }

  /** `bob at chat2`. */
  get who(): string {
    return `${this.socket.name} at ${this.socket.node}`;
  }

  /** Joins and waits for `joined`. */
  async join(roomId: string, after?: number): Promise<Joined> {
    const from = this.socket.frames.length;
    this.#views.asked(roomId, after);
    const send = () => this.socket.send({ type: 'join', roomId, ...(after !== undefined && { after }) });
    send();
    const isIt = (body: UncheckedJson) => body?.type === 'joined' && body.roomId === roomId;
    const joined = await this.reply(`"joined" for ${roomId}`, isIt, from, send);
    const { sequenceNumber, messages, presence } = joined;
    this.#context.expect(
      Number.isInteger(sequenceNumber) && Array.isArray(messages) && Array.isArray(presence),
      () => ({
        expected: `the joined frame for ${roomId} has a sequenceNumber, a list of messages and a list of presence`,
        seen: brief(joined),
      }),
    );
    for (const message of messages) readMessage(this.#context, message, `what ${this.who} gets as history`);
    this.expectInOrder(roomId);
    return joined;
  }

  /** Leaves and waits for `left`. */
  async leave(roomId: string): Promise<void> {
    const from = this.socket.frames.length;
    this.socket.send({ type: 'leave', roomId });
    const isIt = (body: UncheckedJson) => body?.type === 'left' && body.roomId === roomId;
    await this.reply(`"left" for ${roomId}`, isIt, from);
  }

  /** Sends a message without waiting. Returns its clientMessageId. */
  post(roomId: string, content: string, clientMessageId = this.#context.unique('m')): string {
    this.socket.send({ type: 'message', roomId, content, clientMessageId });
    return clientMessageId;
  }

  /** Sends a message and waits until it is acknowledged. */
  async say(roomId: string, content: string, clientMessageId?: string): Promise<ChatMessage> {
    const from = this.socket.frames.length;
    const id = this.post(roomId, content, clientMessageId);
    const isIt = (body: UncheckedJson) => body?.type === 'ack' && body.clientMessageId === id;
    const again = () => this.post(roomId, content, id);
    const isOwn = (error: UncheckedJson) => (error.clientMessageId ?? id) === id;
    const ack = await this.#replyFrame(`an ack of ${id}`, isIt, from, again, isOwn);
    const message = readMessage(this.#context, ack.body.message, `the message in the ack of ${id}`);
    const { roomId: room, userId, content: text } = message;
    this.#context.expect(room === roomId && userId === this.user && text === content, () => ({
      expected: `the ack of ${id} contains the message that ${this.user} sent to ${roomId}: ${brief(content)}`,
      seen: brief(message),
      shownBy: [ack],
    }));
    this.#acks.set(message, ack);
    return message;
  }

  /** Sends this many messages, each after the ack of the one before. */
  async sayMany(roomId: string, count: number): Promise<ChatMessage[]> {
    const said = [];
    for (let n = 1; n <= count; n++) said.push(await this.say(roomId, `number ${n}`));
    return said;
  }

  /**
   * Waits for a frame that matches. An `error` or the end of the connection fails the check at once.
   *
   * @param again sends the request again, after the room was unavailable
   * @param isOwn whether an error can be the response to this request; false only if it names a different one
   */
  async reply(
    what: string,
    isIt: (body: UncheckedJson) => boolean,
    from = this.socket.frames.length,
    again?: () => void,
    isOwn: (error: UncheckedJson) => boolean = () => true,
  ): Promise<UncheckedJson> {
    return (await this.#replyFrame(what, isIt, from, again, isOwn)).body;
  }

  /** Expects a bad frame to get an `error` with this code, and the connection to stay open. */
  async expectError(code: string | readonly string[], what: string, act: () => void): Promise<UncheckedJson> {
    const from = this.socket.frames.length;
    act();
    const expected = `${what} gets an error frame with the code ${[code].flat().join(' or ')}`;
    const frame = await this.#context.eventually(
      expected,
      () => {
        this.expectOpen(expected);
        return this.socket.frames.slice(from).find(({ body }) => body?.type === 'error');
      },
      {
        withinMs: WITHIN_MS,
        seen: () => this.#seenSince(from),
        shownBy: () => [this.#looks('has no error frame yet')],
      },
    );
    const error = frame.body;
    this.#context.expect([code].flat().includes(error.code) && typeof error.message === 'string', {
      expected,
      seen: brief(error),
      shownBy: [frame],
    });
    return error;
  }

  expectOpen(expected: string): void {
    const { ended } = this.socket;
    if (!ended) return;
    const { code, reason } = ended;
    if (this.#mayBeMissed && code === HEARTBEAT_TIMEOUT) {
      tooBusy(this.#context, `The server gave up on ${this.who}, although it pings every ${BEAT_MS} ms.`);
    }
    const how = code === 1006 ? 'was broken' : `was closed with ${code} ${reason}`.trimEnd();
    this.#context.broken({
      expected,
      seen: `the connection of ${this.who} ${how}`,
      impact: `${this.socket.name} gets disconnected`,
      shownBy: [ended],
    });
  }

  /** Waits until the server closes the connection, with this code. */
  async expectClosed(code: number, expected: string): Promise<void> {
    await expectClosed(this.#context, this.socket, code, expected);
  }

  /** Expects this client to have gotten no messages and no presence from a room that it hasn't joined. */
  expectNothingOf(roomId: string): void {
    const { messages, presence } = this.view(roomId);
    this.#context.expect(messages.length === 0 && presence.length === 0, () => ({
      expected: `${this.who} gets no messages from ${roomId}, which it hasn't joined`,
      seen: brief(messages[0] ?? presence[0]),
      impact: `${this.socket.name} sees what happens in ${roomId} without having joined it`,
      shownBy: [this.frameWith(messages[0] ?? presence[0])],
    }));
  }

  /** Waits for a pong. By then, the server has handled everything that was sent before. */
  ping(): Promise<Frame> {
    const from = this.socket.frames.length;
    this.socket.send({ type: 'ping' });
    return this.#replyFrame('a pong for its ping', (body) => body?.type === 'pong', from);
  }

  /** The frame that brought this message or presence: one from a `view`, or one that `say` or `sees` has returned. */
  frameWith(news: unknown): Frame | undefined {
    const contentsOf = (body: UncheckedJson) => [body, body?.message, body?.messages, body?.presence].flat();
    return this.#acks.get(news) ?? this.socket.frames.find(({ body }) => contentsOf(body).includes(news));
  }

  view(roomId: string): RoomView {
    return this.#views.of(roomId);
  }

  /** The number of the last message that this client got from a room. */
  lastOf(roomId: string): number {
    const view = this.view(roomId);
    return view.messages.at(-1)?.sequenceNumber ?? view.before ?? 0;
  }

  /** Expects a room's messages to have arrived in the order of their numbers, without gaps or duplicates. */
  expectInOrder(roomId: string): void {
    const { messages, before = 0 } = this.view(roomId);
    const wrong = messages.findIndex(({ sequenceNumber }, index) => sequenceNumber !== before + 1 + index);
    if (wrong < 0) return;
    const numbers = messages.map(({ sequenceNumber }) => sequenceNumber);
    this.#context.broken({
      expected: `${this.who} gets the messages of ${roomId} in order from ${before + 1} on, each once: the next is ${before + 1 + wrong}`,
      seen: wrong > 0 ? `${numbers[wrong]} came after ${numbers[wrong - 1]}` : `${numbers[wrong]} came first`,
      impact: `${this.socket.name} gets message ${numbers[wrong]} of ${roomId} when message ${before + 1 + wrong} is next`,
      shownBy: [
        ...messages.slice(Math.max(0, wrong - 1), wrong).map((each) => this.frameWith(each)),
        this.frameWith(messages[wrong]),
      ],
      about: { nodes: [this.socket.name], fields: { roomId, sequenceNumber: numbers[wrong] } },
      evidence: [`${this.who} got ${runs(numbers)}`],
      invariant: IN_ORDER,
      conclusive: true,
    });
  }

  /**
   * Waits until all messages of a room up to this number have arrived, in order and once each.
   *
   * @param withinMs the time limit on an idle machine
   */
  upTo(roomId: string, last: number, withinMs = WITHIN_MS): Promise<ChatMessage[]> {
    return this.#upTo(roomId, last, `${this.who} gets the messages of ${roomId} up to ${last}`, { withinMs });
  }

  /** Like upTo, in a situation that needs its own hints. `when` describes it. */
  async gets(roomId: string, last: number, when: string, hints: Check['hints']): Promise<void> {
    const expected = `${when}, ${this.who} gets the messages of ${roomId} up to ${last}`;
    await this.#upTo(roomId, last, expected, { withinMs: WITHIN_MS, hints });
  }

  #upTo(roomId: string, last: number, expected: string, options: EventuallyOptions): Promise<ChatMessage[]> {
    return this.#context.eventually(
      expected,
      () => {
        this.expectInOrder(roomId);
        if (this.lastOf(roomId) >= last) return this.view(roomId).messages.map(fieldsOf);
        this.expectOpen(expected);
        return undefined;
      },
      {
        ...options,
        seen: () => `it got ${runs(this.view(roomId).messages.map(({ sequenceNumber }) => sequenceNumber))}`,
        impact: () => `${this.socket.name} still lacks message ${this.lastOf(roomId) + 1} of ${roomId}`,
        shownBy: () => [this.#looks(`still lacks #${this.lastOf(roomId) + 1} of ${roomId}`)],
        about: { nodes: [this.socket.name], values: [roomId] },
      },
    );
  }

  /** Waits until the server reports a user as online or offline in a room. */
  async sees(userId: string, roomId: string, status: Presence['status'], why: string): Promise<Presence> {
    const expected = `${this.who} is told that ${userId} is ${status} in ${roomId}: ${why}`;
    return this.#context.eventually(
      expected,
      () => {
        this.expectOpen(expected);
        const last = this.view(roomId).presence.findLast((each) => each?.userId === userId);
        return last?.status === status && last;
      },
      {
        withinMs: WITHIN_MS,
        seen: () => `it was told: ${this.view(roomId).statusesOf(userId).join(', ') || 'nothing'}`,
        impact: `${this.socket.name} still doesn't see ${userId} as ${status}, although ${why}`,
        shownBy: () => [this.#looks(`doesn't see ${userId} as ${status}`)],
        about: { nodes: [this.socket.name, userId], values: [roomId] },
      },
    );
  }

  async #replyFrame(
    what: string,
    isIt: (body: UncheckedJson) => boolean,
    from: number,
    again?: () => void,
    isOwn: (error: UncheckedJson) => boolean = () => true,
  ): Promise<Frame> {
    const expected = `${this.who} gets ${what}`;
    let read = from;
    let unavailableAt: number | undefined;
    return this.#context.eventually(
      expected,
      () => {
        for (; read < this.socket.frames.length; read++) {
          const frame = this.socket.frames[read]!;
          if (isIt(frame.body)) return frame;
          if (frame.body?.type !== 'error' || !isOwn(frame.body)) continue;
          if (again === undefined || frame.body.code !== 'room_unavailable')
            this.#context.broken({ expected, seen: describeFrame(frame.body), shownBy: [frame] });
          unavailableAt = performance.now();
        }
        this.expectOpen(expected);
        if (unavailableAt === undefined || performance.now() < unavailableAt + RETRY_MS) return undefined;
        unavailableAt = undefined;
        again?.();
        return undefined;
      },
      {
        withinMs: WITHIN_MS,
        seen: () => this.#seenSince(from),
        impact: `${this.socket.name} is still waiting for ${what}`,
        shownBy: () => [this.#looks(`is still waiting for ${what}`)],
        about: { nodes: [this.socket.name] },
      },
    );
  }

  #looks(finding: string): Step {
    return lookAt(this.socket.name, finding);
  }

  #startBeating(): void {
    this.#beat = setInterval(() => {
      if (this.socket.ended) clearInterval(this.#beat);
      else this.socket.send({ type: 'ping' });
    }, BEAT_MS);
    this.#beat.unref();
  }

  /** Stops sending heartbeats. */
  fallSilent(): void {
    clearInterval(this.#beat);
  }

  #seenSince(from: number): string {
    const others = this.socket.frames.slice(from).filter(({ body }) => body?.type !== 'pong');
    const last = others.at(-1);
    if (!last) return 'nothing arrived';
    const which = others.length === 1 ? 'only this arrived' : `${others.length} other frames, the last one`;
    return `${which}: ${describeFrame(last.body)}`;
  }
}

/** Waits until the server closes a connection, with this code. `expected` says what should happen. */
export async function expectClosed(
  context: CheckContext,
  socket: ClientSocket,
  code: number,
  expected: string,
): Promise<void> {
  const ended = await context.eventually(expected, () => socket.ended, {
    withinMs: WITHIN_MS,
    shownBy: () => [lookAt(socket.name, 'is still connected')],
  });
  context.expect(ended.code === code, {
    expected,
    seen: `it was closed with ${ended.code}`,
    shownBy: [ended],
  });
}

function pathFor(user: string): string {
  return `/ws?userId=${encodeURIComponent(user)}`;
}
