import type { Experiment } from '../../src/verify/authoring.ts';
import { type Send, sendsIn } from './sends.ts';

const ADD = 'dsc call node1 POST /send to=node2 type=add data.n:=1';
const HURRIED_ADD = `${ADD} deadlineMs:=800`;

/** An attempt waits this long for its response, so a longer delay in both directions can't work, ms. */
const ATTEMPT_MS = 300;

export const experiments: Experiment[] = [
  {
    exercise: '1.1',
    task: 'Pause node2, send it a message, and look at its inbox before and after you resume it.',
    outcome: 'The sender gave up, and the message was handled anyway.',
    async observe(evidence) {
      const given = (await sendsIn(evidence)).filter(
        (send) => isUnanswered(send) && !send.isLossy && send.delayMs === 0,
      );
      const handled = given.findLast((send) => send.handled);
      if (handled) {
        const { from, to, attempts, id } = handled;
        return {
          seen: [
            `${from} gave up after ${attempts} attempts. Message ${id.slice(0, 8)} is in the inbox of ${to}.`,
          ],
        };
      }
      const paused = evidence.nodes.find(({ state }) => state.status === 'paused')?.name;
      if (paused && given.some(({ to }) => to === paused)) {
        return {
          missing: `${paused} is paused, so it can't say what it has handled.`,
          next: `dsc chaos resume ${paused}`,
        };
      }
      return {
        missing: 'no message to a paused node has reached its deadline.',
        next: paused ? HURRIED_ADD : 'dsc chaos pause node2',
      };
    },
  },
  {
    exercise: '1.2',
    task: 'Lose half of all messages to and from node2, and send it several messages.',
    outcome: "One network, two endings: some messages get a reply, and some don't.",
    async observe(evidence) {
      const lossy = (await sendsIn(evidence)).filter(({ isLossy }) => isLossy);
      const silent = lossy.filter(isUnanswered);
      if (silent.length > 0 && silent.length < lossy.length) {
        const handled = silent.filter((send) => send.handled).length;
        return {
          seen: [
            `Of ${lossy.length} messages that lost a request or a reply, ${lossy.length - silent.length} got through in the end.`,
            `The other ${silent.length} ended in a 504. The receiver has handled ${handled} of those.`,
          ],
        };
      }
      if (lossy.length === 0) return { missing: 'nothing was lost.', next: 'dsc chaos loss 0.5 node2' };
      const all = silent.length === 0 ? 'got a reply in the end' : 'ended in a 504';
      return { missing: `every message ${all}.`, next: `Send a few more: ${HURRIED_ADD}` };
    },
  },
  {
    exercise: '1.3',
    task: 'Delay all messages to and from node2 by 100 ms, and then by 200 ms.',
    outcome:
      'The reply has to be back before the attempt is over. A longer deadline only buys more attempts.',
    async observe(evidence) {
      const delayed = await sendsIn(evidence);
      const works = delayed.findLast(
        ({ delayMs, repliedAfterMs }) => delayMs > 0 && repliedAfterMs !== undefined,
      );
      const fails = delayed.findLast(
        (send) => send.delayMs > 0 && send.delayMs < ATTEMPT_MS && isUnanswered(send),
      );
      if (works && fails) {
        return {
          seen: [
            `With ${works.delayMs} ms each way, the reply took ${Math.round(works.repliedAfterMs!)} ms.`,
            `With ${fails.delayMs} ms each way, none of ${fails.attempts} attempts got one.`,
          ],
        };
      }
      return works
        ? {
            missing: 'no delay has been too long.',
            next: 'dsc chaos heal, and then dsc chaos delay 200ms node2',
          }
        : {
            missing: 'no delayed message has gotten a reply.',
            next: 'dsc chaos heal, and then dsc chaos delay 100ms node2',
          };
    },
  },
  {
    exercise: '2.4',
    task: 'Send "add 1" ten times over a link that loses half of all messages.',
    outcome: 'Some messages arrived more than once, but each was counted only once.',
    async observe(evidence) {
      const adds = (await sendsIn(evidence)).filter(({ type, handled }) => type === 'add' && handled);
      const twice = adds.filter(({ handled }) => handled! > 1).length;
      if (twice > 0) {
        return {
          missing: `${twice} of ${adds.length} messages were handled more than once, so the counter is too high.`,
          next: 'Put the memory back into receive, run dsc start session-1, and send them again.',
        };
      }
      const copied = adds.filter(({ delivered }) => delivered > 1).length;
      if (copied > 0 && adds.length >= 10) {
        return {
          seen: [
            `${adds.length} messages arrived, ${copied} of them more than once. Each was handled only once.`,
          ],
        };
      }
      return {
        missing: `${adds.length} messages were handled, and ${copied} of them arrived more than once.`,
        next: `dsc chaos loss 0.5 node2, and then: ${ADD} --repeat 10`,
      };
    },
  },
];

function isUnanswered({ repliedAfterMs }: Send): boolean {
  return repliedAfterMs === undefined;
}
