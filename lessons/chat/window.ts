import {
  type CheckContext,
  type ClientSocket,
  describeFrame,
  type Frame,
  lookAt,
  runs,
  type Step,
  type UncheckedJson,
} from '../../src/verify/authoring.ts';
import type { Draft, RoomRecord } from './room-record.ts';

/** How many messages a join without `after` gets. */
const LATEST = 50;
const MAX_MOVES = 6;
const RESPONSES = { join: 'joined', leave: 'left', message: 'ack' } as const;

interface Request {
  type: keyof typeof RESPONSES;
  room: RoomRecord;
  /** For a join. */
  after?: number | undefined;
  /** For a message. */
  draft?: Draft;
  /** Whether it can succeed. That's known once the joins and leaves before it have their responses. */
  isAllowed?: boolean;
  /** Its frame, once it's sent. */
  sent?: Step;
}

/** What a window knows about a room that it's in. */
interface Membership {
  /** The number of the last message that it has. */
  has: number;
  /** The first live message can be as early as this: it was on its way, or the server's copy was behind. */
  earliest: number;
  /** The frame from which it knows `has`. */
  knownFrom: Step;
  online: Set<string>;
}

/**
 * One of a user's connections. It sends frames without waiting. The responses come in order, so at each frame
 * that arrives, it knows which rooms it's in, and what may come next.
 */
export class Window {
  readonly user: string;
  readonly socket: ClientSocket;
  readonly rooms = new Map<RoomRecord, Membership>();
  /** The requests that have no response yet, oldest first. */
  readonly pending: Request[] = [];
  /** Its joins and leaves that have succeeded, oldest first. */
  readonly moves: Request[] = [];
  /** When the pings that have no pong yet were sent, epoch ms. */
  readonly pings: number[] = [];
  /** The server has heard from it at this time or later, epoch ms. */
  heardAt: number;
  /** Whether it has stopped sending. */
  isSilent = false;
  /** The latest step in which it joined or left a room, or disconnected. */
  lastMove: Step;
  /** Whether its server may have been killed. */
  mayBreak = false;
  readonly #context: CheckContext;
  readonly #keepsMessages: boolean;
  #read = 0;
  /** A message that arrived before `joined`. That's wrong unless the join fails. */
  #early: unknown;
  /** The rooms in which it was told that its own user is online, which can happen before `joined`. */
  readonly #welcomed = new Set<string>();

  /** @param openedAt when it began to connect, epoch ms */
  constructor(
    context: CheckContext,
    user: string,
    socket: ClientSocket,
    openedAt: number,
    keepsMessages: boolean,
  ) {
    this.#context = context;
    this.user = user;
    this.socket = socket;
    this.heardAt = openedAt;
    this.#keepsMessages = keepsMessages;
  }

  get who(): string {
    return `${this.socket.name} at ${this.socket.node}`;
  }

  /** Its latest moves in words: `ben/4 joined Attic, left Attic, and disconnected`. */
  describeMoves(): string {
    const moves = this.moves.slice(-MAX_MOVES).map(({ type, room }) => `${RESPONSES[type]} ${room.id}`);
    if (this.socket.ended) moves.push('disconnected');
    return `${this.socket.name} ${new Intl.ListFormat('en').format(moves)}`;
  }

  /** The check's look at this window, as a step of a failure. */
  looks(finding: string): Step {
    return lookAt(this.socket.name, finding);
  }

  /** Whether it's in the room, or has asked to be. */
  wants(room: RoomRecord): boolean {
    const last = this.pending.findLast((each) => each.room === room && each.type !== 'message');
    return last ? last.type === 'join' : this.rooms.has(room);
  }

  send(request: Request): void {
    const { type, room, after, draft } = request;
    const text = draft && { content: draft.content, clientMessageId: draft.clientMessageId };
    this.pending.push(request);
    request.sent = this.socket.send({ type, roomId: room.id, after, ...text });
  }

  ping(): void {
    if (this.isSilent || !this.socket.isOpen) return;
    this.pings.push(Date.now());
    this.socket.send({ type: 'ping' });
  }

  /** Judges the frames that have arrived since the last call. */
  read(): void {
    while (this.#read < this.socket.frames.length) {
      const { body } = this.socket.frames[this.#read++]!;
      if (body?.type === 'pong') {
        this.#expect(this.pings.length > 0, body, 'gets one pong for each ping, and no others');
        this.heardAt = this.pings.shift()!;
      } else if (body?.type === 'message' || body?.type === 'presence') this.#onNews(body);
      else this.#onResponse(body);
    }
  }

  #onNews(body: UncheckedJson): void {
    const { roomId, sequenceNumber } = body.type === 'message' ? (body.message ?? {}) : body;
    const [room, membership] = [...this.rooms].find(([{ id }]) => id === roomId) ?? [];
    if (!room || !membership) {
      const isJoining = this.pending.some(({ type, room }) => type === 'join' && room.id === roomId);
      const impact = `${this.socket.name} sees what happens in ${roomId} without being in it`;
      const isOwn = body.userId === this.user;
      this.#expect(isJoining || isOwn, body, `gets nothing from ${roomId}, which it isn't in`, impact);
      if (body.type === 'message') this.#early = body;
      else if (isOwn && body.status === 'online') this.#welcomed.add(roomId);
    } else if (body.type === 'presence') note(membership.online, body);
    else {
      if (sequenceNumber >= membership.earliest)
        membership.has = Math.min(membership.has, sequenceNumber - 1);
      membership.earliest = Infinity;
      const next = ++membership.has;
      const impact = `${this.socket.name} gets message ${sequenceNumber} of ${roomId} when message ${next} is next`;
      this.#expect(sequenceNumber === next, body, `gets message ${next} of ${roomId} next`, impact, [
        membership.knownFrom,
      ]);
      membership.knownFrom = this.#frame;
      room.see(body.message, this.who, this.#frame);
    }
  }

  #onResponse(body: UncheckedJson): void {
    // An ack may be late, so the responses to the messages before the next join or leave can come in any order.
    const end = this.pending.findIndex(({ type }) => type !== 'message');
    const due = this.pending.slice(0, end < 0 ? undefined : end + 1);
    for (const each of due) each.isAllowed ??= each.type === 'join' || this.rooms.has(each.room);
    const request = due.find((each) => this.#isResponse(body, each));
    const wanted = due.map(({ type, room, isAllowed, draft }) =>
      [isAllowed ? RESPONSES[type] : 'error not_joined', draft?.clientMessageId, `with the roomId ${room.id}`]
        .filter(Boolean)
        .join(' '),
    );
    const expected =
      due.length > 0
        ? `gets its next response: ${wanted[0]}`
        : 'gets one response for each request, and no others';
    this.#expect(request !== undefined, body, expected);
    this.pending.splice(this.pending.indexOf(request), 1);
    const { room, type, draft, after } = request;
    if (type !== 'message' && body.type !== 'error') {
      this.moves.push(request);
      this.lastMove = this.#frame;
    }
    if (body.type === 'error') this.#early = type === 'join' ? undefined : this.#early;
    else if (draft) room.acknowledge(draft, body.message, this.who, this.#frame);
    else if (type === 'leave') this.rooms.delete(room);
    else this.#onJoined(room, after, body);
  }

  #isResponse(body: UncheckedJson, { type, room, draft, isAllowed }: Request): boolean {
    if ((body?.message?.roomId ?? body?.roomId) !== room.id) return false;
    if ((body.clientMessageId || undefined) !== draft?.clientMessageId) return false;
    if (!isAllowed) return body.code === 'not_joined';
    // Whether a room ever works again is judged when the faults are over.
    return (
      body.type === RESPONSES[type] ||
      (this.#keepsMessages && type !== 'leave' && body.code === 'room_unavailable')
    );
  }

  #onJoined(room: RoomRecord, after: number | undefined, body: UncheckedJson): void {
    this.#expect(!this.#early, this.#early, `gets no message from ${room.id} before "joined"`);
    const { sequenceNumber: last, messages, presence } = body;
    const isWhole = Number.isInteger(last) && Array.isArray(messages) && Array.isArray(presence);
    this.#expect(isWhole, body, 'gets a sequenceNumber, messages, and presence in "joined"');
    // In session 6, a history is optional.
    const hasHistory = this.#keepsMessages || messages.length > 0;
    const from = hasHistory ? (after ?? Math.max(0, last - LATEST)) : last;
    const wanted = Array.from({ length: Math.min(last - from, room.drafts.length) }, (_, n) => from + n + 1);
    const numbers = messages.map((message: unknown) => room.see(message, this.who, this.#frame));
    const impact = `the history of ${room.id} that ${this.socket.name} gets has ${runs(numbers)} instead of ${runs(wanted)}`;
    this.#expect(numbers.join() === wanted.join(), body, `gets ${runs(wanted)} as the history`, impact);
    const online = new Set(this.#welcomed.delete(room.id) || this.rooms.has(room) ? [this.user] : []);
    for (const each of presence) note(online, each);
    const before = hasHistory ? undefined : this.rooms.get(room);
    const earliest = hasHistory ? last + 1 : 1;
    this.rooms.set(room, {
      has: Math.max(last, after ?? 0),
      earliest,
      knownFrom: this.#frame,
      ...before,
      online,
    });
  }

  /** The frame that's being judged. */
  get #frame(): Frame {
    return this.socket.frames[this.#read - 1]!;
  }

  /** @param earlier the steps before this frame that the impact speaks of */
  #expect(
    condition: boolean,
    frame: UncheckedJson,
    expected: string,
    impact?: string,
    earlier: Step[] = [],
  ): asserts condition {
    this.#context.expect(condition, () => ({
      expected: `${this.who} ${expected}`,
      seen: `it got ${describeFrame(frame)}`,
      impact,
      about: { nodes: [this.socket.name], values: [frame?.roomId ?? frame?.message?.roomId] },
      shownBy: [...earlier, this.#frame],
      conclusive: true,
    }));
  }
}

function note(online: Set<string>, presence: UncheckedJson): void {
  if (presence?.status === 'online') online.add(presence.userId);
  else online.delete(presence?.userId);
}
