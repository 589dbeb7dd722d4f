import type { Check, Trial } from '../../../src/verify/check.ts';
import { ChatClient } from '../../chat/client.ts';
import { calm } from '../../chat/settings.ts';
import { below, type Dice, oneOf } from '../../shared/dice.ts';

const STEPS = 250;
const COMPARE_EVERY = 20;
const USERS = ['ann', 'ben', 'cem'] as const;
const MAX_WINDOWS = 6;
const MAX_POSTS = 3;

/** One of a user's connections, and the rooms that it's in. */
interface Window {
  client: ChatClient;
  rooms: Set<string>;
  /** The rooms that it has left, and how many messages it had gotten from each. */
  left: Map<string, number>;
}

export const check: Check = {
  id: 'bad-day',
  promise: 'However users come and go, everyone in a room gets every message once, and sees who is there',
  hints: [
    'A lot happened here. Which connection joined, left, or closed last?',
    'A user is in a room as long as one of their connections is. What do join, leave, and onClose look at?',
  ],
  chapter: 'real-time/09-pub-sub.md#presence-is-an-opinion',
  seeds: 3,
  stands: 'It finds bugs that no other check looks for.',
  services: ['chat1'],
  settings: calm,
  async run(trial: Trial) {
    const house = new House(trial);
    for (let step = 1; step <= STEPS; step++) {
      await house.step(`step ${step}`);
      if (step % COMPARE_EVERY === 0) await house.expectAllRight();
    }
    trial.fact(`${house.posted} messages reached everyone in the room, during ${STEPS} random steps`);
  },
};

/** Two rooms, and everyone who comes and goes. */
class House {
  posted = 0;
  readonly #trial: Trial;
  /** The random numbers of the current step. */
  #dice: Dice;
  /** How many messages have been sent in each room. */
  readonly #rooms: Map<string, number>;
  readonly #windows: Window[] = [];
  #opened = 0;

  constructor(trial: Trial) {
    this.#trial = trial;
    this.#dice = trial;
    this.#rooms = new Map(['den', 'hall'].map((name) => [trial.unique(name), 0]));
  }

  /** @param name names the step in the timeline: `step 7` */
  async step(name: string): Promise<void> {
    if (this.#trial.leavesOut(name)) return;
    this.#dice = { random: () => this.#trial.random(name) };
    const steps = [() => this.#enter(), () => this.#enter(), () => this.#leave(), () => this.#end()];
    await oneOf(this.#dice, [...steps, () => this.#talk(), () => this.#talk()])();
  }

  /**
   * Expects everyone to have all messages from their rooms, no messages from rooms they've left, and to know
   * who's online.
   */
  async expectAllRight(): Promise<void> {
    for (const { client, rooms, left } of this.#windows) {
      await client.ping();
      for (const room of rooms) {
        await client.upTo(room, this.#rooms.get(room)!);
        for (const user of USERS.filter((each) => each !== client.user))
          await this.#expectSeen(client, room, user);
      }
      for (const [room, count] of left) {
        this.#trial.expectEqual(
          client.view(room).messages.length,
          count,
          `how many messages ${client.who} got from ${room}, which it has left,`,
          { nodes: [client.user], values: [room] },
        );
      }
    }
  }

  async #expectSeen(client: ChatClient, room: string, user: string): Promise<void> {
    const isThere = this.#windows.some((window) => window.client.user === user && window.rooms.has(room));
    const statuses = () => client.view(room).statusesOf(user);
    const isRight = () => (statuses().at(-1) === 'online') === isThere;
    await this.#trial.eventually(
      `${client.who} knows that ${user} is ${isThere ? '' : 'not '}in ${room}`,
      isRight,
      {
        seen: () => `it was told: ${statuses().join(', ') || 'nothing'}`,
        damage: isThere
          ? `${user} is in ${room}, but ${client.user} doesn't see that`
          : `${user} is gone, but ${client.user} still sees them in ${room}`,
        about: { nodes: [client.user], fields: { userId: user, roomId: room } },
      },
    );
  }

  /** Lets a window, new or already open, join a room that it hasn't been in before. */
  async #enter(): Promise<void> {
    const room = this.#room();
    const fits = this.#windows.filter(({ rooms, left }) => !rooms.has(room) && !left.has(room));
    const isNew = this.#windows.length < MAX_WINDOWS && below(this.#dice, 2) === 0;
    const window = isNew ? await this.#open() : fits.length > 0 && oneOf(this.#dice, fits);
    if (!window) return;
    await window.client.join(room);
    window.rooms.add(room);
  }

  async #open(): Promise<Window> {
    const user = oneOf(this.#dice, USERS);
    const name = `${user}/${++this.#opened}`;
    const client = await ChatClient.connect(this.#trial, 'chat1', user, { name, silent: true });
    const window: Window = { client, rooms: new Set(), left: new Map() };
    this.#windows.push(window);
    return window;
  }

  async #leave(): Promise<void> {
    const room = this.#room();
    const inside = this.#inside(room);
    if (inside.length === 0) return;
    const window = oneOf(this.#dice, inside);
    await window.client.leave(room);
    window.rooms.delete(room);
    window.left.set(room, window.client.view(room).messages.length);
  }

  async #end(): Promise<void> {
    if (this.#windows.length === 0) return;
    const [window] = this.#windows.splice(below(this.#dice, this.#windows.length), 1);
    if (below(this.#dice, 2) === 0) window!.client.socket.close();
    else window!.client.socket.cut();
  }

  async #talk(): Promise<void> {
    const room = this.#room();
    const inside = this.#inside(room);
    if (inside.length === 0) return;
    const { client } = oneOf(this.#dice, inside);
    const posts = below(this.#dice, MAX_POSTS);
    for (let n = 0; n < posts; n++) client.post(room, 'one of many');
    await client.say(room, 'the last one');
    this.#rooms.set(room, this.#rooms.get(room)! + posts + 1);
    this.posted += posts + 1;
  }

  #inside(room: string): Window[] {
    return this.#windows.filter(({ rooms }) => rooms.has(room));
  }

  #room(): string {
    return oneOf(this.#dice, [...this.#rooms.keys()]);
  }
}
