/**
 * On a Mac and on Windows, containers run in a virtual machine, whose clock can be hours from dsc's. The times of
 * their messages and logs are converted here, as they enter dsc.
 */
import { rethrowIfBug } from '../machine/bugs.ts';
import type { ProxyClient } from './proxy/client.ts';
import { now } from './proxy/clock.ts';
import type { ProxyMessage } from './proxy/protocol.ts';

/** How the clock of the nodes and their proxy differs from dsc's, in ms. */
export interface ClockOffset {
  /** Subtract this from one of their times to get dsc's. */
  readonly aheadMs: number;
  /** How wrong `aheadMs` can be: the length of the round trip that measured it. */
  readonly toleranceMs: number;
}

export const SAME_CLOCK: ClockOffset = { aheadMs: 0, toleranceMs: 0 };

const ROUND_TRIPS = 3;

/** After a round trip that takes this many ms, no more are made. */
const SLOW_MS = 500;

/** How long a measurement is used, ms. Clocks drift, and are set after the machine has slept. */
const VALID_FOR_MS = 10_000;

const MESSAGE_TIMES = ['sentAt', 'deliveredAt', 'respondedAt', 'returnedAt', 'dueAt'] as const;

export class NodesClock {
  readonly #read: () => Promise<number | undefined>;
  #offset = Promise.resolve(SAME_CLOCK);
  #validUntil = 0;

  /** @param read asks what time it is there, in epoch ms. If it can't tell, the last offset stays. */
  constructor(read: () => Promise<number | undefined>) {
    this.#read = read;
  }

  /** The offset, as it was measured recently. */
  offset(): Promise<ClockOffset> {
    return performance.now() < this.#validUntil ? this.#offset : this.measure();
  }

  measure(): Promise<ClockOffset> {
    this.#validUntil = Infinity;
    this.#offset = this.#offset
      .then((last) => this.#correct(last))
      .finally(() => (this.#validUntil = performance.now() + VALID_FOR_MS));
    return this.#offset;
  }

  /** `aheadMs` stays unless the shortest round trip disproves it, so that an event keeps its time. */
  async #correct(last: ClockOffset): Promise<ClockOffset> {
    let best: ClockOffset | undefined;
    for (let trip = 0; trip < ROUND_TRIPS && (best?.toleranceMs ?? 0) < SLOW_MS; trip++) {
      const askedAt = now();
      const theirs = await this.#read().catch(rethrowIfBug);
      if (!theirs) break;
      const toleranceMs = Math.abs(now() - askedAt);
      const aheadMs = theirs - (askedAt + toleranceMs / 2);
      if (!best || toleranceMs < best.toleranceMs) best = { aheadMs, toleranceMs };
    }
    if (!best) return last;
    const isDisproved = Math.abs(best.aheadMs - last.aheadMs) > best.toleranceMs / 2;
    return isDisproved ? best : { ...best, aheadMs: last.aheadMs };
  }
}

/** The same proxy, with dsc's times in its messages. */
export function withOurTimes(proxy: ProxyClient, clock: NodesClock): ProxyClient {
  const convert = async (messages: ProxyMessage[]) => {
    const { aheadMs } = await clock.offset();
    for (const message of messages)
      for (const name of MESSAGE_TIMES) if (message[name]) message[name] -= aheadMs;
    return messages;
  };
  return {
    ...proxy,
    messages: (after) => proxy.messages(after).then(convert),
    preview: (after, limits) => proxy.preview(after, limits).then(convert),
    async nextFakePeerCall(to, waitMs) {
      const call = await proxy.nextFakePeerCall(to, waitMs);
      return call && (await convert([call]))[0];
    },
  };
}

/** A line that a node printed. If it's a trace, it gets dsc's time. */
export function withOurTime(line: string, { aheadMs }: ClockOffset): string {
  if (aheadMs === 0) return line;
  return line.replace(/(?<=^\{"ts": ?)\d+(\.\d+)?(?=,)/, (ts) => (Number(ts) - aheadMs).toFixed(3));
}
