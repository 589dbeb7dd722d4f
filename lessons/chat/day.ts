import type { CheckContext } from '../../src/verify/authoring.ts';
import { below, oneOf, type RandomSource, shuffled, streamOf } from '../shared/rng.ts';
import { padded, silence } from '../shared/swarm.ts';
import type { ChatModel } from './chat-model.ts';
import type { RoomRecord } from './room-record.ts';
import type { Window } from './window.ts';

const USUAL = {
  users: ['ann', 'ben', 'cem'],
  rooms: ['cellar', 'garden', 'Cellar', 'garden-2'],
  id: 'm',
  margin: '',
};
/** Names that look alike, or mean something to a program, and ids that differ only at the end. */
const UNUSUAL = {
  users: ['constructor', 'ü%41', 'b\0ü%41'],
  rooms: ['lunch?', 'lunch!', 'lunch!\0b', '__proto__'],
  id: 'm'.repeat(70),
  margin: ' \n',
};
const MAX_WINDOWS = 7;
const CROWD = 110;
/** Enough rooms for each server to number some. */
const MANY_ROOMS = 10;
const LONG_HISTORY = 1_050;
const MAX_CONTENT_BYTES = 60_000;
const RESEND_MS = 2_000;
const CATCH_UPS = 8;
/** How many messages a server can miss. The last takes more than one page of history. */
const MISSED = [0, 1, 1, 2, 2, 3, 105];
const HOUR_MS = 3_600_000;

/** What a chat's users do on a bad day. The seed decides, and the model judges. */
export class Day {
  readonly #context: CheckContext;
  readonly #chat: ChatModel;
  readonly #names: typeof USUAL;
  readonly #rooms: RoomRecord[];
  /** The random numbers of the current step. */
  #rng: RandomSource;
  #steps = 0;

  constructor(context: CheckContext, chat: ChatModel) {
    this.#context = context;
    this.#rng = context;
    this.#chat = chat;
    this.#names = context.turnsOn('unusual names', 3) ? UNUSUAL : USUAL;
    const count = context.isDeep ? 1 + below(context, 4) : 3;
    this.#rooms = this.#names.rooms.slice(0, count).map((id) => chat.addRoom(id));
  }

  /** Users come, go, and talk, often without waiting for a response. @param pauseMs the longest pause */
  async bustle(steps: number, pauseMs: number): Promise<void> {
    const enter = () => this.#enter(oneOf(this.#rng, this.#rooms));
    const talk = () => {
      const room = oneOf(this.#rng, this.#rooms);
      return this.#chat.windows.some((each) => each.wants(room)) ? this.#talk(room) : this.#enter(room);
    };
    const kinds = [enter, enter, talk, talk, talk, talk, () => this.#leave(), () => this.#end()];
    for (let n = 0; n < steps; n++) {
      if (!this.#begins(`step ${++this.#steps}`)) continue;
      this.#chat.look();
      await oneOf(this.#rng, kinds)();
      if (below(this.#rng, 2) === 0) await this.#context.elapse(pauseMs ** this.#rng.random());
    }
  }

  /** Whatever else this seed turns on. It happens once, while nothing else is wrong. */
  async surprise(): Promise<void> {
    const context = this.#context;
    const { keepsMessages } = this.#chat;
    const surprises = [
      [context.turnsOn('long silences'), 'silence', () => silence(context)],
      [keepsMessages && context.turnsOn('wrong clocks'), 'clock 1', () => this.#crash(HOUR_MS)],
      [keepsMessages && context.turnsOn('wrong clocks'), 'clock 2', () => this.#crash(-HOUR_MS)],
      [keepsMessages && context.turnsOn('disks that stall'), 'stall', () => this.#crash(0, 3_000)],
      [context.services.length > 2, 'outage', () => this.#outage()],
      [context.turnsOn('silent clients'), 'doze', () => this.#doze(this.#window())],
      [context.turnsOn('crowds', 5), 'crowd', () => this.#crowd()],
      [context.turnsOn('clients that stop reading', 4), 'flood', () => this.#flood()],
      [keepsMessages && context.turnsOn('long histories', 6), 'history', () => this.#longHistory()],
      [keepsMessages && context.turnsOn('slow catch-ups'), 'catch-ups', () => this.#slowCatchUps()],
    ] as const;
    for (const [isOn, name, happen] of surprises) {
      if (!isOn) continue;
      if (this.#begins(name)) await happen();
      await this.#chat.settle();
      await this.bustle(15, 10);
      await this.#chat.settle();
    }
  }

  /** Whether this step takes place. If so, it gets its own random numbers. */
  #begins(step: string): boolean {
    this.#rng = streamOf(this.#context, step);
    return !this.#context.leavesOut(step);
  }

  /** A new window joins a room, or an old one does, even if it's already there. */
  async #enter(room: RoomRecord): Promise<void> {
    const window = this.#window();
    const afters = [undefined, 0, room.last, below(this.#rng, room.last), window?.rooms.get(room)?.has];
    const after = this.#chat.keepsMessages ? oneOf(this.#rng, afters) : undefined;
    if (window && (this.#chat.windows.length >= MAX_WINDOWS || below(this.#rng, 2) === 0))
      return window.send({ type: 'join', room, after });
    const opening = this.#chat.enter(oneOf(this.#rng, this.#names.users), this.#server(), room, after);
    // The server may be frozen.
    await Promise.race([opening, this.#context.elapse(100)]);
  }

  /** Says something new, says the same as before, or repeats an earlier message with its id. */
  #talk(room: RoomRecord): void {
    const window = this.#window(room);
    for (let n = below(this.#rng, 3); window && n >= 0; n--) {
      const own = this.#chat.keepsMessages ? room.drafts.filter(({ userId }) => userId === window.user) : [];
      const { id, margin } = this.#names;
      const text =
        padded(this.#context, `${margin}message ${room.drafts.length + 1}`, MAX_CONTENT_BYTES) + margin;
      const what = oneOf(this.#rng, [text, text, text, 'ha', own.at(-1), oneOf(this.#rng, own)]);
      this.#chat.say(window, room, what ?? text, id);
    }
  }

  #leave(): void {
    const room = oneOf(this.#rng, this.#rooms);
    this.#window(room)?.send({ type: 'leave', room });
  }

  #end(): void {
    const window = this.#window();
    const half = { type: 'message', roomId: this.#rooms[0]!.id, content: 'half', clientMessageId: 'half' };
    const how = below(this.#rng, 3);
    if (window)
      this.#chat.close(window, (socket) =>
        [socket.close, socket.cut, socket.cutInMidFrame][how]!.call(socket, half),
      );
  }

  /** Kills a room's sequencer while people talk there, and starts it with its clock this far off. */
  async #crash(skewMs: number, syncMs = 0): Promise<void> {
    const room = this.#rooms.find(({ sequencer }) => sequencer) ?? this.#rooms[0]!;
    const server = room.sequencer ?? this.#server();
    await this.#chat.storm(async () => {
      this.#context.virtual?.slowDisk(server, syncMs);
      for (let n = 0; n < 4; n++) {
        this.#talk(room);
        await this.#context.elapse((this.#rng.random() * (syncMs + 20)) / 5);
      }
      await this.#context.faults.kill(server);
      this.#context.virtual?.slowDisk(server, 0);
      await this.#chat.restart(server, skewMs);
    });
    await this.#chat.expectServed('scout', this.#server(), room, [`after the restart, ${room.last}`]);
  }

  /** One server stays away, and another one restarts. A client of a third only listens, in rooms of them all. */
  async #outage(): Promise<void> {
    const chat = this.#chat;
    const [here, gone, back] = shuffled(this.#rng, this.#context.services) as [string, string, string];
    const rooms = Array.from({ length: MANY_ROOMS }, (_, n) => chat.addRoom(`nook-${n + 1}`));
    const listener = (await chat.enter('listener', here, rooms[0]!))!;
    for (const room of rooms.slice(1)) listener.send({ type: 'join', room });
    await chat.settle();
    await chat.storm(async () => {
      await this.#context.faults.kill(gone);
      await chat.restart(back, 0);
      for (const room of [...listener.rooms.keys()].filter(({ sequencer }) => sequencer === back)) {
        await chat.expectServed('scout', back, room, [`without ${gone}`]);
        await chat.expectUpToDate(listener, room);
      }
      await chat.restart(gone, 0);
    });
    chat.close(listener);
  }

  /** A client falls silent twice. The first time, it's back soon enough to miss nothing, and then it's dropped. */
  async #doze(window: Window | undefined): Promise<void> {
    if (!window) return;
    const timeoutMs = Number(this.#context.settings.PRESENCE_TIMEOUT_MS);
    window.isSilent = true;
    await this.#context.elapse(0.7 * timeoutMs);
    for (const room of window.rooms.keys()) {
      await this.#chat.expectServed(window.user, window.socket.node, room, [`still there, ${room.last}`]);
    }
    await this.#context.elapse(50);
    window.isSilent = false;
    await this.#chat.settle();
    window.isSilent = true;
    const othersTalk = async () => {
      for (const room of window.rooms.keys()) this.#talk(room);
      await this.#context.elapse(timeoutMs / 8);
    };
    await this.#chat.until(window, `is closed after ${timeoutMs} ms without a ping`, othersTalk, {
      withinMs: 1.3 * timeoutMs,
      impact: `${window.socket.name} is still connected, although it's been silent for longer than ${timeoutMs} ms`,
      shownBy: () => [window.looks('is silent, and still connected')],
    });
  }

  /** Many windows are in one room, and the last one falls silent. */
  async #crowd(): Promise<void> {
    const [room, server] = [oneOf(this.#rng, this.#rooms), this.#server()];
    const crowd = [];
    for (let n = 1; n <= CROWD; n++)
      crowd.push((await this.#chat.enter(n < CROWD ? 'fan' : 'late', server, room))!);
    await this.#chat.settle();
    await this.#doze(crowd.at(-1));
    for (const window of crowd) this.#chat.close(window);
  }

  /** A client stops reading, while it or another one sends large messages, until its server gives up on it. */
  async #flood(): Promise<void> {
    const room = this.#chat.addRoom('attic');
    const reader = (await this.#chat.enter('reader', this.#server(), room))!;
    const hog = (await this.#chat.enter('hog', this.#server(), room))!;
    await this.#chat.settle();
    const stopsReading = hog.socket.pauseReading();
    const speaker = oneOf(this.#rng, [hog, hog, reader]);
    // A real network's buffers hold several megabytes.
    const megabytes = this.#context.virtual ? 3 : 24;
    while (hog.rooms.has(room) && reader.socket.isOpen && reader.rooms.get(room)?.online.has('hog')) {
      const last = room.last;
      this.#context.expect(last * MAX_CONTENT_BYTES < megabytes * 1e6, () => ({
        expected: `${hog.who}, which doesn't read, is dropped when more than MAX_BUFFER_BYTES are waiting for it`,
        seen: `it's still in ${room.id} after ${megabytes} MB`,
        impact: `${hog.socket.name} stops reading, and ${megabytes} MB later, the server still hasn't dropped it`,
        shownBy: [stopsReading, hog.looks(`is still in ${room.id}, ${megabytes} MB later`)],
      }));
      const draft = this.#chat.say(speaker, room, 'z'.repeat(MAX_CONTENT_BYTES));
      let sentAt = Date.now();
      const isOver = () => {
        // The response may have been room_unavailable, which a client that doesn't read never finds out.
        if (this.#chat.keepsMessages && Date.now() - sentAt > this.#context.scaleTimeout(RESEND_MS)) {
          this.#chat.say(speaker, room, draft);
          sentAt = Date.now();
        }
        return room.last > last || !reader.rooms.get(room)!.online.has('hog');
      };
      await this.#chat.until(reader, `gets ${draft.clientMessageId} from ${speaker.user}`, isOver);
    }
    for (const window of [hog, reader]) this.#chat.close(window, (socket) => socket.cut());
  }

  async #longHistory(): Promise<void> {
    const room = this.#chat.addRoom('library');
    const texts = Array.from({ length: LONG_HISTORY }, (_, n) => `page ${n + 1}`);
    const author = (await this.#chat.enter('author', this.#server(), room))!;
    while (texts.length > 0 && author.socket.isOpen) {
      for (const text of texts.splice(0, 50)) this.#chat.say(author, room, text);
      await this.#chat.answered(author);
    }
    this.#chat.close(author);
    for (const server of this.#context.services) await this.#chat.expectServed('reader', server, room, []);
  }

  /** A server misses some of a room's messages, and while it fetches them, everything else goes on. */
  async #slowCatchUps(): Promise<void> {
    const context = this.#context;
    const chat = this.#chat;
    const room = chat.addRoom('porch');
    const windows: Window[] = [];
    for (const server of context.services) windows.push((await chat.enter('guest', server, room))!);
    await chat.settle();
    const near = windows.find(({ socket }) => socket.node === room.sequencer);
    const far = windows.find((window) => window !== near);
    for (let n = 1; near && far && n <= CATCH_UPS; n++) {
      if (this.#begins(`catch-up ${n}`)) await chat.storm(() => this.#catchUp(room, near, far));
      await chat.settle();
    }
    for (const window of windows) chat.close(window);
  }

  /** @param near at the room's sequencer @param far at the server that falls behind */
  async #catchUp(room: RoomRecord, near: Window, far: Window): Promise<void> {
    const context = this.#context;
    const sequencer = near.socket.node;
    const behind = far.socket.node;
    const say = (window: Window) => this.#chat.say(window, room, `message ${room.drafts.length + 1}`);
    const inRoom = { contains: `"${room.id}"`, times: 0 };
    const fetches = await context.proxy.intercept({
      ...inRoom,
      from: behind,
      to: sequencer,
      path: '/_subscribe',
      action: 'hold-response',
    });
    const deliveries = await context.proxy.intercept({
      ...inRoom,
      from: sequencer,
      to: behind,
      path: '/_deliver',
      action: 'reset',
    });
    for (let missed = oneOf(this.#rng, MISSED); missed > 0; missed--) say(near);
    await this.#chat.answered(near);
    await context.elapse(10);
    await deliveries.remove();
    const reads: Promise<unknown>[] = [];
    const steps = [
      () => say(near),
      () => say(near),
      () => say(far),
      () => far.send({ type: 'join', room, after: far.rooms.get(room)?.has }),
      () => reads.push(context.node(behind).try('GET', `/rooms/${room.id}/messages`)),
      () => fetches.release(),
      () => context.elapse(2 * this.#rng.random() * Number(context.settings.PUBLISH_TIMEOUT_MS)),
    ];
    for (const step of shuffled<() => unknown>(this.#rng, steps).slice(below(this.#rng, steps.length))) {
      await step();
      await context.elapse(30 * this.#rng.random());
    }
    await fetches.remove();
    await Promise.all(reads);
  }

  /** A window that isn't silent. With a room, it's nearly always one that's in that room. */
  #window(room?: RoomRecord): Window | undefined {
    const isAny = !room || below(this.#rng, 10) === 0;
    return oneOf(
      this.#rng,
      this.#chat.windows.filter((each) => !each.isSilent && (isAny || each.wants(room))),
    );
  }

  #server(): string {
    return oneOf(this.#rng, this.#context.services);
  }
}
