import type { Check, CheckContext, FailureDetails, Step } from '../../src/verify/authoring.ts';
import { brief } from '../shared/brief.ts';
import { type ChatMessage, readMessage } from './message.ts';

/** How far a server's clock can be from the proxy's, apart from its skew, ms. */
const DRIFT_MS = 60_000;

const NUMBER_REUSED: Check['hints'] = [
  'Two messages got one number. If a server crashed, was the first on disk before anybody saw it?',
  "Only one server numbers a room's messages, and it must never forget a number that somebody has seen.",
];

/** What a user has sent to a room, once or several times. */
export interface Draft {
  userId: string;
  content: string;
  clientMessageId: string;
  /** When it was first sent, epoch ms. */
  sentAt: number;
  /** The number in its ack, if it has gotten one. */
  number?: number;
}

/** A server's CLOCK_SKEW_MS, and until when it had it, in epoch ms. */
export interface Clock {
  server: string;
  skewMs: number;
  until: number;
}

/** What was sent to a room, and what anybody has seen of it. A number means the same message to everyone, forever. */
export class RoomRecord {
  readonly id: string;
  readonly drafts: Draft[] = [];
  /** The highest number that anybody has seen. */
  last = 0;
  /** The server that numbers its messages, once a server has said so. */
  sequencer: string | undefined;
  readonly #context: CheckContext;
  readonly #clocks: readonly Clock[];
  readonly #seen = new Map<number, { message: ChatMessage; who: string; step: Step }>();

  constructor(context: CheckContext, id: string, clocks: readonly Clock[]) {
    this.#context = context;
    this.id = id;
    this.#clocks = clocks;
  }

  /** The step in which a client first saw the message with this number. */
  firstSeen(number: number): Step {
    return this.#seen.get(number)?.step;
  }

  /** Judges a message that a client got in this step, in whatever way. @returns its number */
  see(body: unknown, who: string, step: Step): number {
    const message = readMessage(this.#context, body, `what ${who} gets from ${this.id}`);
    const number = message.sequenceNumber;
    const known = this.#seen.get(number);
    if (!known) this.#expectNew(message, step);
    for (const [field, value] of Object.entries(known?.message ?? {})) {
      const now = message[field as keyof ChatMessage];
      if (now === value) continue;
      const isSame = isOf(known!.message, message);
      this.#broken(message, {
        expected: `message ${number} of ${this.id} has the ${field} ${brief(value)}, as it had for ${known!.who}`,
        seen: `for ${who}, it has ${brief(now)}`,
        impact: isSame
          ? `message ${number} of ${this.id} is seen twice, with a different ${field}`
          : `two different messages get the number ${number} in ${this.id}`,
        shownBy: [known!.step, step],
        ...(field === 'id' && { hints: NUMBER_REUSED }),
      });
    }
    this.#seen.set(number, known ?? { message, who, step });
    this.last = Math.max(this.last, number);
    return number;
  }

  /** Judges the message in a draft's ack. */
  acknowledge(draft: Draft, message: ChatMessage, who: string, ack: Step): void {
    const earlier = this.firstSeen(message?.sequenceNumber);
    const number = this.see(message, who, ack);
    const expected = `the ack of ${draft.clientMessageId} from ${draft.userId} has its own message, always with the same number`;
    if (!isOf(draft, message) || this.drafts.some((other) => other !== draft && other.number === number))
      this.#broken(message, {
        expected,
        seen: `it has ${brief(message)}`,
        impact: `the ack of ${draft.clientMessageId} has another message's number`,
        shownBy: earlier ? [earlier, ack] : [ack],
      });
    if ((draft.number ?? number) !== number)
      this.#broken(message, {
        expected,
        seen: `it had ${draft.number}, and then ${number}`,
        impact: `${draft.clientMessageId} is acknowledged as message ${draft.number}, and then as message ${number}`,
        shownBy: [this.firstSeen(draft.number!), ack],
      });
    draft.number = number;
  }

  #expectNew(message: ChatMessage, step: Step): void {
    const { id, roomId, content, sequenceNumber } = message;
    const what = `message ${sequenceNumber} of ${this.id}`;
    const drafts = this.drafts.filter((draft) => roomId === this.id && isOf(draft, message));
    if (drafts.length === 0) {
      this.#broken(message, {
        expected: `${what} is exactly what somebody sent there`,
        seen: brief(message),
        impact: `${this.id} shows a message that no one sent there`,
        shownBy: [step],
      });
    }
    const others = [...this.#seen.values()].map((each) => each.message);
    const copies = others.filter((other) => isOf(other, message));
    if (copies.length >= drafts.length) {
      const first = copies.at(-1)!.sequenceNumber;
      this.#broken(message, {
        expected: `${brief(content)} is in ${this.id} once, however often it was sent`,
        seen: `it's number ${first} and number ${sequenceNumber}`,
        impact: `one message shows up twice in ${this.id}, as number ${first} and as number ${sequenceNumber}`,
        shownBy: [this.firstSeen(first), step],
      });
    }
    if (others.some((other) => other.id === id))
      this.#broken(message, {
        expected: `${what} has an id of its own`,
        seen: `an earlier message has ${brief(id)}, too`,
        shownBy: [step],
      });
    const { sentAt } = drafts[0]!;
    const timestamp = message.timestamp - this.#context.proxy.clock.aheadMs;
    const fits = ({ skewMs, until }: Clock) =>
      until >= sentAt && timestamp - skewMs > sentAt - DRIFT_MS && timestamp - skewMs < Date.now() + DRIFT_MS;
    if (!this.#clocks.some((clock) => clock.server === (this.sequencer ?? clock.server) && fits(clock))) {
      const seen = `it's ${Math.round((timestamp - sentAt) / 1000)} s from dsc's clock, which isn't the sequencer's skew`;
      this.#broken(message, {
        expected: `the timestamp of ${what} is its sequencer's time plus CLOCK_SKEW_MS`,
        seen,
        shownBy: [step],
      });
    }
  }

  #broken({ sequenceNumber }: ChatMessage, how: FailureDetails): never {
    const about = { fields: { roomId: this.id, sequenceNumber } };
    return this.#context.broken({ ...how, about, conclusive: true });
  }
}

function isOf(draft: Pick<Draft, 'userId' | 'content'>, { userId, content }: ChatMessage): boolean {
  return draft.userId === userId && draft.content === content;
}
