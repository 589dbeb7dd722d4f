import { type Check, type CheckContext, type MessageStep, requestOf } from '../../../src/verify/authoring.ts';
import { Messages } from '../messages.ts';
import { NODES, shortTimeouts } from '../settings.ts';

const DEADLINE_MS = 500;
/** Longer than any deadline here, so only the deadline can end an attempt. */
const PATIENT_ATTEMPTS = { ...shortTimeouts, ATTEMPT_TIMEOUT_MS: '60000' };
/** A single late response can be the fault of a busy machine, if the nodes are live. This many in a row are the node's fault. */
const TRIES = 3;

export const check: Check = {
  id: 'deadline',
  property: 'When the deadline passes, the client hears right away that the outcome is unknown',
  hints: [
    'A client is waiting for your response. How long did it say it would wait?',
    'Look at sendWithRetry: no attempt and no pause may outlast the deadline. Then throw DeadlinePassed with the number of attempts.',
  ],
  chapter: 'fundamentals/02-message-passing.md#deadlines',
  services: NODES,
  settings: PATIENT_ATTEMPTS,
  async run(context: CheckContext) {
    // Each fault comes only after the parts without it, so that it's not in their timelines.
    const slowMs = await sendInVain(context, 'node2', 'slow', { ms: 60_000 }, 'a slow peer');
    await context.faults.restart('node1', { settings: shortTimeouts });
    await context.faults.pause('node2');
    const pausedMs = await sendInVain(context, 'node2', 'add', { n: 1 }, 'a paused peer');
    await context.faults.kill('node3');
    const deadMs = await sendInVain(context, 'node3', 'add', { n: 1 }, 'a dead peer');
    context.fact(
      `with a deadline of ${DEADLINE_MS} ms, the 504 came after ${pausedMs}, ${deadMs}, and ${slowMs} ms for a paused, a dead, and a slow peer`,
    );
  },
};

/** Sends a message that can't get a reply. @returns how long the client waited, ms */
async function sendInVain(context: CheckContext, to: string, type: string, data: object, whom: string) {
  const messages = new Messages(context);
  const attempts = () => context.proxy.messages({ from: 'node1', to, path: '/message' });
  for (let left = context.virtual ? 1 : TRIES; ; left--) {
    const earlier = (await attempts()).length;
    const response = await messages.send('node1', to, type, data, DEADLINE_MS);
    messages.expectTimeout(response, DEADLINE_MS, whom);
    const ms = Math.round(response.ms);
    if (response.ms <= DEADLINE_MS + 100 + context.slackMs) {
      await messages.requireTraffic('node1', to);
      await context.elapse(DEADLINE_MS);
      expectNoLateAttempt(context, to, (await attempts()).slice(earlier));
      return ms;
    }
    context.expect(left > 1, {
      expected: `the response about ${whom} comes after ${DEADLINE_MS} ms`,
      seen: `it came after ${ms} ms, even allowing for ${Math.round(context.slackMs)} ms of delay on this machine`,
      impact: `a client with a deadline of ${DEADLINE_MS} ms has to wait for ${ms} ms`,
      shownBy: [response],
    });
    context.note(`the 504 about ${whom} came after ${ms} ms`);
  }
}

function expectNoLateAttempt(
  context: CheckContext,
  to: string,
  attempts: (MessageStep & { sentAt: number })[],
): void {
  const last = Math.round((attempts.at(-1)?.sentAt ?? 0) - (attempts[0]?.sentAt ?? 0));
  context.expect(last <= DEADLINE_MS + context.slackMs, {
    expected: `no attempt starts after the deadline of ${DEADLINE_MS} ms`,
    seen: `the last attempt to ${to} started ${last} ms after the first`,
    impact: `node1 is still sending a message ${last} ms later, though its deadline was ${DEADLINE_MS} ms`,
    shownBy: [requestOf(attempts[0]), requestOf(attempts.at(-1))],
    about: { nodes: ['node1', to], fields: { to } },
  });
}
