import type { CheckContext, Hints } from '../../src/verify/authoring.ts';
import type { Grant } from './queue.ts';

/** The longest time for which a worker can wait for a task, ms. */
export const WAIT_MS = 30_000;
/** Usually long enough for a request to arrive, ms. If it isn't, a check proves less, but is still valid. */
export const ARRIVES_MS = 50;
/** Much less than `WAIT_MS`, on an idle machine. */
const SOON_MS = 2_000;

/**
 * Expects a waiting worker to get a task. Sends no request, because that could be what wakes the broker.
 * @param pauseMs extra time for a long pause to end
 * @param hints replace the check's, if its earlier steps have ruled those out
 */
export async function expectWoken(
  context: CheckContext,
  waiting: Promise<Grant | undefined>,
  when: string,
  pauseMs = 0,
  hints?: Hints,
): Promise<Grant> {
  const expected = `a waiting worker gets a task as soon as ${when}`;
  let grant: Grant | undefined;
  const responded = waiting.then((given) => {
    context.expect(given !== undefined, { expected, seen: 'it got a 204', ...(hints && { hints }) });
    grant = given;
  });
  const woken = context.eventually(expected, () => grant, {
    withinMs: pauseMs + SOON_MS,
    seen: () => "it's still waiting",
    ...(hints && { hints }),
  });
  await Promise.all([responded, woken]);
  return woken;
}
