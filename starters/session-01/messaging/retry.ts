import { setTimeout as sleep } from 'node:timers/promises';
import { NoAnswer } from '../shared/rpc-client.ts';
import type { Message } from './messages.ts';

/** Timeouts and pauses, in ms. All messages share them, so they must stay as they are. */
export interface Timing {
  /** How long to wait for the response to one attempt. */
  attemptTimeoutMs: number;
  /** The longest pause before the second attempt. */
  backoffBaseMs: number;
  /** The longest pause before any attempt. */
  backoffMaxMs: number;
}

/**
 * Tries to send a message once, and resolves with the reply. Throws NoAnswer after the timeout, or another
 * error if the peer refuses.
 */
export type Attempt = (message: Message, timeoutMs: number) => Promise<unknown>;

/** The deadline has passed without a reply. The peer may have handled the message anyway. */
export class DeadlinePassed extends Error {
  readonly attempts: number;

  constructor(attempts: number) {
    super(`No response (attempts: ${attempts}). The message may have been handled.`);
    this.attempts = attempts;
  }
}

/**
 * How long to wait before the next attempt. The ceiling doubles with each failure up to `backoffMaxMs`; the
 * pause is a random time between half the ceiling and the ceiling, so that the senders don't all try again at
 * once.
 *
 * @param failures 0 after the first failed attempt, 1 after the second, and so on
 * @returns a pause in ms
 */
export function backoffMs(failures: number, timing: Timing): number {
  // TODO(session 1): Double the ceiling with each failure, up to the maximum, and return a random pause
  // between half the ceiling and the ceiling.
  // Helpers: timing.backoffBaseMs and timing.backoffMaxMs.
  throw new Error('not implemented: backoff');
}

/**
 * Keeps sending one message until there's a reply or the deadline has passed. Every attempt sends the same
 * message with the same id, so that the peer can tell a copy from a new message. Other messages
 * don't wait for this one.
 *
 * @param deadlineMs how long the client will wait
 * @returns the reply and the number of attempts it took
 * @throws DeadlinePassed when there's no time left for another attempt; anything that `attempt` throws except
 * NoAnswer
 */
export async function sendWithRetry(
  message: Message,
  attempt: Attempt,
  timing: Timing,
  deadlineMs: number,
): Promise<{ reply: unknown; attempts: number }> {
  // TODO(session 1):
  // - Try again after each NoAnswer, with a pause from backoffMs in between.
  // - Never wait past the deadline, either for a response or in a pause.
  // - If a pause would end after the deadline, give up at once.
  // - Measure time with performance.now(), because someone can set the wall clock back.
  // Helpers: await attempt(message, <timeoutMs>), backoffMs(<failures>, timing), await sleep(<ms>), and the
  // error new DeadlinePassed(<attempts>). Return an object with reply and attempts.
  throw new Error('not implemented: send');
}
