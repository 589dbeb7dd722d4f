import type { CheckContext } from '../../src/verify/authoring.ts';

/** How a request can fail at once, by the proxy's action. After a timeout, the sender has waited anyway. */
export const FAILURES = { 'fake-peer': 'a 5xx', reset: 'a broken connection' } as const;
export const ACTIONS = Object.keys(FAILURES) as Outage['action'][];

export interface Outage {
  from: string;
  /** Only requests whose path starts with this text fail. */
  path: string;
  action: keyof typeof FAILURES;
}

export const SECOND_MS = 1_000;
/** Enough for short pauses, even if a node has several requests under way. */
export const MAX_PER_SECOND = 100;

/**
 * Lets a node's requests to the broker fail for a second, and expects it to pause between them. For a 5xx, the
 * check has to respond in the broker's place.
 *
 * @param begin makes the node send such a request
 */
export async function expectPauses(
  context: CheckContext,
  { from, path, action }: Outage,
  begin: () => Promise<unknown>,
): Promise<void> {
  const outage = await context.proxy.intercept({ from, to: 'broker', path, action, times: 0 });
  await begin();
  const first = await context.eventually(
    `${from} sends POST ${path}`,
    async () => (await outage.caught())[0],
    {
      about: { nodes: [from] },
    },
  );
  await context.elapse(SECOND_MS);
  const sent = (await outage.caught()).filter(({ sentAt }) => sentAt < first.sentAt + SECOND_MS);
  context.expect(sent.length <= MAX_PER_SECOND, {
    expected: `after ${FAILURES[action]}, ${from} pauses before it sends POST ${path} again`,
    seen: `it sent that request ${sent.length} times in one second`,
    impact: `${from} sends POST ${path} ${sent.length} times in one second to a broker that's failing`,
    shownBy: [sent[0], sent[1]],
    about: { nodes: [from] },
    hints: [
      `This request fails right away, with ${FAILURES[action]}. Follow that case through your loop: what happens before the next attempt?`,
      'Every request needs a pause before it is repeated, whether it got a 5xx or no response.',
    ],
  });
  await outage.remove();
}
