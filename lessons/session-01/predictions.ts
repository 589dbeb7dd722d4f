import type { Predict } from '../../src/verify/authoring.ts';
import { count } from '../shared/count.ts';
import { shareOf } from '../shared/share-of.ts';
import type { InboxEntry } from './messages.ts';

const SENDS = 5;
const DEADLINE_MS = 800;
/** How long to wait for a message to get through, before and after the fault, ms. */
const HANDLED_WITHIN_MS = 3_000;
const HOW_MANY = ['none', 'some', 'all'];

const WHY = {
  replies:
    'A reply needs the message to arrive, the receiver to run, and the way back to work, all before the deadline. Whichever of these fails, the sender notices only silence.',
  attempts:
    "The sender tries again whenever a response doesn't come in time, until its deadline. It can't tell a lost message from a slow receiver.",
  handled:
    "A message that arrives is handled, even if its sender has given up by then, and a paused node finds its messages waiting when it wakes up. So a missing reply doesn't mean that nothing happened.",
  repeated:
    'A message that arrives is handled, even if its sender has given up by then. Each retry is another copy, so a receiver has to recognize the ids that it has already seen.',
  notHandled:
    'A message that never reaches a running node is gone once its sender gives up. To the sender, that looks exactly like a message that was handled, and whose reply got lost.',
};

/** One node sends messages to the broken one, and waits for replies. */
export const predictions: Predict = async (cluster) => {
  const { running, broken } = cluster;
  const affected = broken.filter((name) => running.includes(name));
  const to = affected.at(-1) ?? running[1];
  const from = [...affected, ...running].find((name) => name !== to);
  if (!from || !to) return undefined;
  const send = async () => {
    // An echo leaves the learner's counter alone.
    const message = { to, type: 'echo', data: `dsc-${cluster.id}`, deadlineMs: DEADLINE_MS };
    return (await cluster.node(from).try('POST', '/send', message)).response;
  };
  if (!(await cluster.poll(HANDLED_WITHIN_MS, async () => (await send())?.status === 200))) return undefined;
  return {
    questions: [
      {
        ask: `${from} sends ${SENDS} messages to ${to}, and waits ${DEADLINE_MS} ms for each reply. How many replies does it get?`,
        options: HOW_MANY,
      },
      { ask: 'How many times does it send the first one?', options: ['once', 'more than once'] },
      { ask: `Once the fault is undone, how many of the ${SENDS} has ${to} handled?`, options: HOW_MANY },
    ],
    async measure(fault) {
      await fault.begin();
      const responses = await Promise.all(Array.from({ length: SENDS }, send));
      await fault.lasts();
      await fault.end();
      /** How often each message has been handled, for those that have been. */
      const countCopies = async () => {
        const inbox: InboxEntry[] = (await cluster.node(to).try('GET', '/inbox')).response?.body ?? [];
        const counts = responses.map(
          (response) => inbox.filter(({ id }) => id === response?.body?.id).length,
        );
        return counts.filter((copies) => copies > 0);
      };
      await cluster.poll(HANDLED_WITHIN_MS, countCopies, (counts) => counts.length === SENDS);
      // Later copies might have been right behind the first ones.
      const counts = await countCopies();
      const handled = counts.length;
      const copies = counts.reduce((sum, each) => sum + each, 0);
      const whyHandled = copies > handled ? WHY.repeated : WHY.handled;
      const replies = responses.filter((response) => response?.status === 200).length;
      const attempts = Number(responses[0]?.body?.attempts ?? 0);
      return [
        { option: shareOf(replies, SENDS), measured: `${replies} of ${SENDS}`, why: WHY.replies },
        { option: attempts > 1 ? 1 : 0, measured: count(attempts, 'attempt'), why: WHY.attempts },
        {
          option: shareOf(handled, SENDS),
          measured: `${handled} of ${SENDS}${copies > handled ? `, but ${copies} times in all` : ''}`,
          why: handled > 0 ? whyHandled : WHY.notHandled,
        },
      ];
    },
  };
};
