import {
  type CheckContext,
  describeFrame,
  type EventuallyOptions,
  type Hints,
  lookAt,
  type Step,
  type UncheckedJson,
} from '../../src/verify/authoring.ts';
import { brief } from '../shared/brief.ts';
import { history } from './history.ts';
import { listedRoom, presenceOf } from './presence.ts';
import { type Clock, type Draft, RoomRecord } from './room-record.ts';
import { Window } from './window.ts';

/** How long the servers get to catch up, on an idle machine, ms. */
const WITHIN_MS = 15_000;
const MAX_BUFFER_BYTES = 1024 * 1024;
/** What a message's frame has besides its content, at most, in bytes. */
const ENVELOPE_BYTES = 500;
/** How many windows a failure describes. */
const MAX_DESCRIBED = 3;

const WHO_IS_ONLINE: Hints = [
  'Follow the user who is missing or left over. When did their connections join, leave, or close, and who was told?',
  'A user is online in a room as long as one of their connections is in it, at any server. Clients are told whenever that changes.',
];

/** A chat's rooms and windows, and what the contract promises them, whatever they do. */
export class ChatModel {
  readonly rooms: RoomRecord[] = [];
  /** Whether the servers keep messages and their ids, as they do from session 7 on. */
  readonly keepsMessages: boolean;
  /** The windows that are open, as far as their users know. */
  windows: Window[] = [];
  readonly #context: CheckContext;
  /** All windows, including those that have ended. */
  readonly #opened: Window[] = [];
  readonly #clocks: Clock[];
  readonly #opening: Promise<unknown>[] = [];
  #isStormy = false;
  /** No more than this many bytes of messages can be waiting for any client, since all were up to date. */
  #bytes = 0;

  constructor(context: CheckContext, keepsMessages: boolean) {
    this.#context = context;
    this.keepsMessages = keepsMessages;
    this.#clocks = context.services.map((server) => ({ server, skewMs: 0, until: Infinity }));
  }

  /** How many messages the rooms have. */
  get size(): number {
    return this.rooms.reduce((sum, { last }) => sum + last, 0);
  }

  addRoom(id: string): RoomRecord {
    this.rooms.push(new RoomRecord(this.#context, id, this.#clocks));
    return this.rooms.at(-1)!;
  }

  /** Opens a window that sends heartbeats, and asks to join. @returns undefined if a fault is in the way */
  enter(user: string, server: string, room: RoomRecord, after?: number): Promise<Window | undefined> {
    const context = this.#context;
    const [openedAt, mayBreak] = [Date.now(), this.#isStormy];
    const path = `/ws?userId=${encodeURIComponent(user)}`;
    const name = `${user.replace(/\P{L}/gu, '')}/${this.#opening.length + 1}`;
    const opening = context[mayBreak ? 'tryConnect' : 'connect'](server, path, name).then((socket) => {
      if (!socket) return undefined;
      const window = Object.assign(new Window(context, user, socket, openedAt, this.keepsMessages), {
        mayBreak,
      });
      const beat = () => (socket.ended ? clearInterval(timer) : window.ping());
      const timer = setInterval(beat, Number(context.settings.HEARTBEAT_MS)).unref();
      window.send({ type: 'join', room, after });
      this.windows.push(window);
      this.#opened.push(window);
      return window;
    });
    this.#opening.push(opening);
    opening.catch(() => {}); // If the caller doesn't wait, `settle` throws it.
    return opening;
  }

  /** Sends a new message, or an earlier one again. Each user counts their ids from 1 in each room. */
  say(window: Window, room: RoomRecord, what: string | Draft, idPrefix = 'm'): Draft {
    const { user: userId } = window;
    const clientMessageId = `${idPrefix}-${room.drafts.filter((each) => each.userId === userId).length + 1}`;
    const draft =
      typeof what === 'string' ? { userId, content: what, clientMessageId, sentAt: Date.now() } : what;
    if (draft !== what) room.drafts.push(draft);
    this.#bytes += 2 * (3 * Buffer.byteLength(draft.content) + ENVELOPE_BYTES);
    window.send({ type: 'message', room, draft });
    return draft;
  }

  /** Lets a user end a connection. */
  close(window: Window, how: (socket: Window['socket']) => Step = (socket) => socket.close()): void {
    window.read();
    this.windows = this.windows.filter((each) => each !== window);
    window.lastMove = how(window.socket);
  }

  /** Runs faults, during which connections can break. All servers must be running again afterward. */
  async storm(faults: () => Promise<unknown>): Promise<void> {
    await Promise.all(this.#opening);
    this.#isStormy = true;
    for (const window of this.windows) window.mayBreak = true;
    await faults();
    this.#isStormy = false;
  }

  /** Kills a server and starts it again, with its clock this far off. Only in a storm. */
  async restart(server: string, skewMs: number): Promise<void> {
    await this.#context.faults.restart(server, {
      settings: { ...this.#context.settings, CLOCK_SKEW_MS: `${skewMs}` },
    });
    this.#clocks.findLast((clock) => clock.server === server)!.until = Date.now();
    this.#clocks.push({ server, skewMs, until: Infinity });
  }

  /** Judges everything that has arrived, and each connection that has ended. */
  look(): void {
    for (const window of this.windows) {
      window.read();
      const { code, at } = window.socket.ended ?? {};
      if (at === undefined) continue;
      // The clocks at both ends count whole milliseconds.
      const wasSilent = at - window.heardAt >= Number(this.#context.settings.PRESENCE_TIMEOUT_MS) - 4;
      const isSlow = this.#bytes > MAX_BUFFER_BYTES && (code === 4002 || code === 1006);
      this.#context.expect(wasSilent || isSlow || (window.mayBreak && code === 1006), {
        expected: `${window.who} stays connected: it got a pong ${Math.round(at - window.heardAt)} ms before`,
        seen: code === 1006 ? 'its connection was broken' : `it was closed with ${code}`,
        impact: `${window.socket.name} gets disconnected`,
        shownBy: [window.socket.ended],
        about: { nodes: [window.socket.name] },
      });
      this.windows = this.windows.filter((each) => each !== window);
    }
  }

  /** Waits until something is true for a window, or the window has ended for a good reason. */
  async until(
    window: Window,
    what: string,
    isTrue: () => unknown,
    waiting: EventuallyOptions = {},
  ): Promise<void> {
    const probe = async () => {
      this.look();
      return !this.windows.includes(window) || Boolean(await isTrue());
    };
    const about = { nodes: [window.socket.name] };
    await this.#context.eventually(`${window.who} ${what}`, probe, {
      withinMs: WITHIN_MS,
      about,
      ...waiting,
    });
  }

  /** Waits until a window has gotten a response to each request. */
  answered(window: Window): Promise<void> {
    return this.until(
      window,
      'gets a response to each frame',
      () => window.pending.length + window.pings.length === 0,
      {
        seen: () => `its ${window.pending[0]?.type ?? 'ping'} got none`,
        impact: () =>
          `${window.socket.name} still has no response to its ${window.pending[0]?.type ?? 'ping'}`,
        shownBy: () => [
          ...window.pending.slice(0, 1).map(({ sent }) => sent),
          window.looks('has no response yet'),
        ],
      },
    );
  }

  /**
   * Expects a new window to get into a room, and to get acks for these messages, if it tries long enough.
   * @returns false if its connection didn't open or didn't last, which a storm allows
   */
  async expectServed(
    user: string,
    server: string,
    room: RoomRecord,
    drafts: (string | Draft)[],
  ): Promise<boolean> {
    const window = await this.enter(user, server, room, this.keepsMessages ? 0 : undefined);
    if (!window) return false;
    const isDone = () => {
      if (window.pending.length > 0) return false;
      drafts = drafts.filter((draft) => typeof draft === 'string' || draft.number === undefined);
      if (!window.rooms.has(room)) window.send({ type: 'join', room });
      else drafts = drafts.map((draft) => this.say(window, room, draft));
      return window.pending.length === 0 && window.rooms.get(room)!.has >= room.last;
    };
    await this.until(window, `can use ${room.id}, whose sequencer is up and within reach`, isDone, {
      seen: () => `its ${window.rooms.has(room) ? "messages don't get through" : "join doesn't succeed"}`,
      impact: `${window.socket.name} still can't use ${room.id}, although its sequencer is up and within reach`,
      shownBy: () => [
        window.looks(window.rooms.has(room) ? 'is still waiting for messages' : `still isn't in ${room.id}`),
      ],
    });
    const hasLasted = this.windows.includes(window);
    this.close(window);
    return hasLasted;
  }

  /** Without faults, everybody soon has every response and every message, and knows who is there. */
  async settle(): Promise<void> {
    await Promise.all(this.#opening);
    for (const window of this.windows) window.ping();
    for (const window of this.windows) await this.answered(window);
    for (const window of this.windows) {
      window.mayBreak &&= window.isSilent;
      for (const room of window.rooms.keys()) await this.expectUpToDate(window, room);
    }
    this.#bytes = 0;
  }

  /** Repeats what was never acknowledged, and expects each server to say the same over HTTP as in frames. */
  async finish(): Promise<void> {
    const context = this.#context;
    await this.settle();
    for (const room of this.keepsMessages ? this.rooms : []) {
      const open = room.drafts.filter(({ number }) => number === undefined);
      for (const [n, [user, drafts]] of [...Map.groupBy(open, ({ userId }) => userId)].entries())
        await this.expectServed(user, context.services[n % context.services.length]!, room, drafts);
    }
    await this.settle();
    for (const room of this.rooms)
      for (const server of context.services) await this.#expectOverHttp(server, room);
  }

  /** Expects a window to get all of a room's messages, and to learn who is there. */
  async expectUpToDate(window: Window, room: RoomRecord): Promise<void> {
    const known = () => window.rooms.get(room)!;
    const about = { nodes: [window.socket.name], values: [room.id] };
    await this.until(
      window,
      `gets the messages of ${room.id} up to ${room.last}`,
      () => known().has >= room.last,
      {
        seen: () => `it has them up to ${known().has}`,
        impact: () => `${window.socket.name} still lacks message ${room.last} of ${room.id}`,
        shownBy: () => [room.firstSeen(room.last), window.looks(`has ${room.id} only up to #${known().has}`)],
        about,
      },
    );
    const told = () => brief([...known().online].sort());
    const isRight = () => this.#usersIn(room).join() === [...known().online].sort().join();
    await this.until(window, `knows who is online in ${room.id}: ${brief(this.#usersIn(room))}`, isRight, {
      seen: () => this.#withMoves(`it was told: ${told()}`, room, [...known().online]),
      impact: () =>
        `${window.socket.name} still sees ${usersInWords([...known().online])} online in ${room.id}, instead of ${usersInWords(this.#usersIn(room))}`,
      shownBy: () => [
        ...this.#misjudged(room, [...known().online])
          .slice(-1)
          .map(({ lastMove }) => lastMove),
        window.looks(`sees ${usersInWords([...known().online])} online in ${room.id}`),
      ],
      about: { nodes: about.nodes, fields: { type: 'presence', roomId: room.id } },
      hints: WHO_IS_ONLINE,
    });
    if (this.keepsMessages && this.windows.includes(window))
      room.sequencer ??= (await listedRoom(this.#context, window.socket.node, room.id)).sequencer;
  }

  async #expectOverHttp(server: string, room: RoomRecord): Promise<void> {
    let seen: unknown;
    const hasAll = async () => {
      const messages = await history(this.#context, server, room.id);
      for (const message of messages) {
        const listed = lookAt(server, `lists ${describeFrame({ type: 'message', message })}`);
        room.see(message, `a client that asks ${server} over HTTP`, listed);
      }
      seen = messages.length;
      return messages.length >= room.last;
    };
    if (this.keepsMessages)
      await this.#context.eventually(`${server} lists the ${room.last} messages of ${room.id}`, hasAll, {
        seen: () => `it lists ${seen}`,
        impact: `${server} still doesn't list message ${room.last} of ${room.id}, which a client has seen`,
        shownBy: () => [
          room.firstSeen(room.last),
          lookAt(server, `lists only ${seen} messages of ${room.id}`),
        ],
        about: { nodes: [server], values: [room.id] },
      });
    let online: string[] = [];
    const isRight = async () => {
      seen = await presenceOf(this.#context, server, room.id);
      this.look();
      online = [seen]
        .flat()
        .flatMap((each: UncheckedJson) => (each?.status === 'online' ? [each.userId] : []));
      return online.toSorted().join() === this.#usersIn(room).join();
    };
    const expected = `over HTTP, ${server} lists who is online in ${room.id}: ${brief(this.#usersIn(room))}`;
    await this.#context.eventually(expected, isRight, {
      withinMs: WITHIN_MS,
      seen: () => this.#withMoves(brief(seen), room, online),
      about: () => ({
        nodes: [server, ...this.#misjudged(room, online).map(({ socket }) => socket.name)],
        values: [room.id],
      }),
      hints: WHO_IS_ONLINE,
    });
  }

  /** The latest windows that have been in the room, and whose users are missing from `online`, or left over in it. */
  #misjudged(room: RoomRecord, online: readonly string[]): Window[] {
    const expected = this.#usersIn(room);
    return this.#opened
      .filter(({ user }) => expected.includes(user) !== online.includes(user))
      .filter(({ moves }) => moves.some((move) => move.room === room))
      .slice(-MAX_DESCRIBED);
  }

  /** Adds what those windows did, which can be too long ago for the timeline. */
  #withMoves(seen: string, room: RoomRecord, online: readonly string[]): string {
    return [seen, ...this.#misjudged(room, online).map((window) => window.describeMoves())].join('; ');
  }

  #usersIn(room: RoomRecord): string[] {
    return [...new Set(this.windows.filter(({ rooms }) => rooms.has(room)).map(({ user }) => user))].sort();
  }
}

/** A wrong server can send any value as a user's id. */
function usersInWords(users: readonly unknown[]): string {
  return new Intl.ListFormat('en').format(users.map(String).sort()) || 'no one';
}
