import type { CheckContext, NodeResponse } from '../../src/verify/authoring.ts';
import { brief } from './brief.ts';

/** Responses that say nothing about the key: the request had no effect (503), or may have had one (504). */
export const UNAVAILABLE = [503, 504];

/**
 * Repeats a request until it gets the expected response. If it never does, the last response is the
 * evidence.
 *
 * @param expected what should happen: "node2 returns the new value"
 * @param send sends the request; must do no harm if it's called more than once
 * @param withinMs the time limit on an idle machine
 */
export function repeatUntil(
  context: CheckContext,
  expected: string,
  send: () => Promise<NodeResponse>,
  isExpected: (response: NodeResponse) => boolean,
  { withinMs = 10_000, impact }: { withinMs?: number; impact?: string } = {},
): Promise<NodeResponse> {
  let response: NodeResponse;
  return context.eventually(
    expected,
    async () => {
      response = await send();
      return isExpected(response) && response;
    },
    { withinMs, seen: () => `${response.status} ${brief(response.body)}`, impact, shownBy: () => [response] },
  );
}

/**
 * Repeats a request until it gets a definite response. On a busy machine, nodes may elect a leader at any
 * time, even without a fault, and refuse requests in the meantime.
 *
 * @param what the request, in a learner's words
 * @param statuses the possible statuses of a definite response
 */
export function decided(
  context: CheckContext,
  what: string,
  statuses: number | number[],
  send: () => Promise<NodeResponse>,
): Promise<NodeResponse> {
  return repeatUntil(
    context,
    `${what} gets a ${[statuses].flat().join(' or ')}`,
    send,
    (response) => {
      if (UNAVAILABLE.includes(response.status)) return false;
      context.expectStatus(response, statuses, what);
      return true;
    },
    { impact: `${what} still fails, although the client keeps trying` },
  );
}
