import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { Messages } from '../messages.ts';
import { NODES, shortTimeouts } from '../settings.ts';

const DEADLINE_MS = 500;
/** Longer than any deadline here, so only the deadline can end an attempt. */
const PATIENT_ATTEMPTS = { ...shortTimeouts, ATTEMPT_TIMEOUT_MS: '60000' };
/** A single late response can be the fault of a busy machine. This many in a row are the node's fault. */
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
  settings: shortTimeouts,
  async run(context: CheckContext) {
    const messages = new Messages(context);
    await context.faults.pause('node2');
    await context.faults.kill('node3');
    const [paused, dead] = await Promise.all([
      sendInVain(context, 'node2', 'add', { n: 1 }, 'a paused peer'),
      sendInVain(context, 'node3', 'add', { n: 1 }, 'a dead peer'),
    ]);
    await context.faults.resume('node2');
    for (const { to, mark } of [paused, dead]) {
      await messages.requireTraffic('node1', to);
      const attempts = await messages.attemptsAtTheProxy('node1', to, mark);
      const last = (attempts.at(-1)?.at ?? 0) - (attempts[0]?.at ?? 0);
      context.expect(last <= DEADLINE_MS + context.slackMs, {
        expected: `no attempt starts after the deadline of ${DEADLINE_MS} ms`,
        seen: `the last attempt to ${to} started ${Math.round(last)} ms after the first`,
        impact: `node1 is still sending a message ${Math.round(last)} ms later, though its deadline was ${DEADLINE_MS} ms`,
        about: { nodes: ['node1', to], fields: { to } },
      });
    }
    await context.faults.restart('node1', { settings: PATIENT_ATTEMPTS });
    const slow = await sendInVain(context, 'node2', 'slow', { ms: 60_000 }, 'a slow peer');
    context.fact(
      `with a deadline of ${DEADLINE_MS} ms, the 504 came after ${paused.ms}, ${dead.ms}, and ${slow.ms} ms for a paused, a dead, and a slow peer`,
    );
  },
};

/** Sends a message that can't get a reply. @returns the mark in its data, and how long the client waited */
async function sendInVain(context: CheckContext, to: string, type: string, data: object, whom: string) {
  const messages = new Messages(context);
  for (let left = TRIES; ; left--) {
    const mark = context.unique('in-vain');
    const response = await messages.send('node1', to, type, { ...data, mark }, DEADLINE_MS);
    messages.expectTimeout(response, DEADLINE_MS, whom);
    const ms = Math.round(response.ms);
    if (response.ms <= DEADLINE_MS + 100 + context.slackMs) return { to, mark, ms };
    context.note(`the 504 about ${whom} came after ${ms} ms`);
    if (left > 1) continue;
    context.broken({
      expected: `the response about ${whom} comes after ${DEADLINE_MS} ms`,
      seen: `it came after ${ms} ms, even allowing for ${Math.round(context.slackMs)} ms of delay on this machine`,
      impact: `a client with a deadline of ${DEADLINE_MS} ms has to wait for ${ms} ms`,
    });
  }
}
