import type { Check, CheckContext, Step } from '../../../src/verify/authoring.ts';
import { type RunningClients, startClients } from '../../shared/clients.ts';
import { timesWords } from '../../shared/count.ts';
import { Nemesis } from '../../shared/nemesis.ts';
import { oneOf } from '../../shared/rng.ts';
import { timeoutOf } from '../../shared/swarm.ts';
import { MessageModel } from '../message-model.ts';
import { Messages } from '../messages.ts';
import { NODES, shortTimeouts } from '../settings.ts';

const STEPS = 60;
const FAULTS = 12;
const FAULT_EVERY_MS = 500;
const CLIENTS = 4;
const DEADLINE_MS = 900;
const PAUSE_MS = 40;

/** A message that a client told one node to send to another. Times are from `performance.now`, ms. */
interface Sent {
  mark: string;
  to: string;
  at: number;
  /** Whether the client was told that it was handled. */
  succeeded: boolean;
  /** The client's request, once it has ended. */
  step?: Step;
}

export const check: Check = {
  id: 'bad-day',
  property:
    'Whatever happens to nodes and links, no message is handled twice, and none that got a reply is missing',
  hints: [
    'Follow one message through the timeline. How many times did it arrive, and with which id?',
    'Every attempt to send a message uses the same id, and the inbox remembers that id as soon as the first one arrives.',
  ],
  chapter: 'fundamentals/02-message-passing.md#duplicates',
  world: 'rough',
  seeds: 3,
  deepSeeds: 12,
  worthKeeping: 'It finds bugs that no other check looks for.',
  services: NODES,
  settings: shortTimeouts,
  async run(context: CheckContext) {
    const messages = new Messages(context);
    if (context.isDeep) {
      const model = new MessageModel(context);
      for (let step = 1; step <= STEPS; step++) await model.step(`step ${step}`);
    }
    const sent: Sent[] = [];
    /** When each node last came back. A killed node has forgotten everything that happened before. */
    const backSince = new Map<string, number>();
    const clients = startSenders(context, sent);
    const nemesis = new Nemesis(context, NODES, {
      onRestart: async (node) => backSince.set(node, performance.now()),
    });
    await nemesis.injectFaults(FAULTS, FAULT_EVERY_MS);
    await nemesis.expectProgress('a message gets through', async (from, healthy) => {
      const to = healthy.find((node) => node !== from)!;
      return (await messages.send(from, to, 'echo', 1)).status === 200;
    });
    await nemesis.end();
    await clients.more(CLIENTS);
    await clients.stop();
    for (const node of NODES) {
      const inbox = (await messages.inbox(node)).map(({ data }) => data?.mark);
      for (const { mark, at, succeeded, step } of sent.filter(({ to }) => to === node)) {
        const times = inbox.filter((each) => each === mark).length;
        const isKept = succeeded && at > (backSince.get(node) ?? 0);
        context.expect(times === 1 || (times === 0 && !isKept), () => ({
          expected: `${node} handles ${mark} ${isKept ? 'once: the sender got its reply' : 'at most once'}`,
          seen: `its inbox has it ${times} times`,
          impact:
            times > 1
              ? `a client adds 1 once, and ${node} adds it ${timesWords(times)}`
              : `${mark} was acknowledged, but isn't in ${node}'s inbox`,
          shownBy: [step, messages.inboxHas(node, mark, times)],
          about: { nodes: [node], values: [mark] },
          conclusive: true,
        }));
      }
    }
    if (context.virtual && context.turnsOn('full memories', 12)) await fillMemory(context, messages);
    context.fact(`${sent.length} messages went through ${FAULTS} faults, and none was handled twice`);
  },
};

/** A node that has to forget some messages still knows the last 10,000. */
async function fillMemory(context: CheckContext, messages: Messages): Promise<void> {
  await messages.flood('node1', 100);
  const early = { id: context.unique('early'), type: 'add', data: { n: 1 } };
  const first = await messages.message('node1', early);
  await messages.flood('node1', 9_990);
  const what = 'the response to a copy that arrives 9,990 messages later';
  context.expectEqual((await messages.message('node1', early)).body, first.body, what);
}

/**
 * Starts clients that tell random nodes to send messages to others. A node may be dead or paused, so it
 * doesn't have to respond.
 */
function startSenders(context: CheckContext, sent: Sent[]): RunningClients {
  async function send(): Promise<boolean> {
    const from = oneOf(context, NODES);
    const to = oneOf(
      context,
      NODES.filter((node) => node !== from),
    );
    const message: Sent = { mark: context.unique('add'), to, at: performance.now(), succeeded: false };
    sent.push(message);
    const body = { to, type: 'add', data: { n: 1, mark: message.mark }, deadlineMs: DEADLINE_MS };
    const timeoutMs = timeoutOf(context, 2 * DEADLINE_MS);
    const { response, silence } = await context.node(from).try('POST', '/send', body, { timeoutMs });
    message.step = response ?? silence;
    if (response) context.expectStatus(response, [200, 504], `POST /send from ${from} to ${to}`);
    if (response?.status === 504) new Messages(context).expectTimeout(response, DEADLINE_MS, to);
    message.succeeded = response?.status === 200;
    return message.succeeded;
  }
  return startClients(context, CLIENTS, 'sends succeed', send, PAUSE_MS);
}
