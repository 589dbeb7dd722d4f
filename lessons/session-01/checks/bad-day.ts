import type { Check, Trial } from '../../../src/verify/check.ts';
import { type RunningClients, startClients } from '../../shared/clients.ts';
import { oneOf } from '../../shared/dice.ts';
import { Nemesis } from '../../shared/nemesis.ts';
import { Messages } from '../messages.ts';
import { brisk, NODES } from '../settings.ts';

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
}

export const check: Check = {
  id: 'bad-day',
  promise:
    'Whatever happens to nodes and links, no message is handled twice, and none that got a reply is missing',
  hints: [
    'Several things went wrong, one after another. How many times did this message arrive, and with which id?',
    'Every attempt to send a message uses the same id, and the inbox remembers that id as soon as the first one arrives.',
  ],
  chapter: 'fundamentals/02-message-passing.md#duplicates',
  seeds: 3,
  stands: 'It finds bugs that no other check looks for.',
  services: NODES,
  settings: brisk,
  async run(trial: Trial) {
    const messages = new Messages(trial);
    const sent: Sent[] = [];
    /** When each node last came back. A killed node has forgotten everything that happened before. */
    const backSince = new Map<string, number>();
    const clients = startSenders(trial, sent);
    const nemesis = new Nemesis(trial, NODES, {
      onRestart: async (node) => backSince.set(node, performance.now()),
    });
    await nemesis.rage(FAULTS, FAULT_EVERY_MS);
    await nemesis.end();
    await clients.more(CLIENTS);
    await clients.stop();
    for (const node of NODES) {
      const inbox = (await messages.inbox(node)).map(({ data }) => data?.mark);
      for (const { mark, at, succeeded } of sent.filter(({ to }) => to === node)) {
        const times = inbox.filter((each) => each === mark).length;
        const isKept = succeeded && at > (backSince.get(node) ?? 0);
        trial.expect(times === 1 || (times === 0 && !isKept), () => ({
          expected: `${node} handles ${mark} ${isKept ? 'once: the sender got its reply' : 'at most once'}`,
          seen: `its inbox has it ${times} times`,
          damage:
            times > 1
              ? `a client adds 1 once, and ${node} adds it ${times} times`
              : `${mark} was acknowledged, but ${node} never handled it`,
          about: { nodes: [node], values: [mark] },
          conclusive: true,
        }));
      }
    }
    trial.fact(`${sent.length} messages went through ${FAULTS} faults, and none was handled twice`);
  },
};

/**
 * Starts clients that tell random nodes to send messages to others. A node may be dead or paused, so it
 * doesn't have to respond.
 */
function startSenders(trial: Trial, sent: Sent[]): RunningClients {
  async function send(): Promise<boolean> {
    const from = oneOf(trial, NODES);
    const to = oneOf(
      trial,
      NODES.filter((node) => node !== from),
    );
    const message: Sent = { mark: trial.unique('add'), to, at: performance.now(), succeeded: false };
    sent.push(message);
    const body = { to, type: 'add', data: { n: 1, mark: message.mark }, deadlineMs: DEADLINE_MS };
    const { response } = await trial.node(from).try('POST', '/send', body, { timeoutMs: 2 * DEADLINE_MS });
    if (response) trial.expectStatus(response, [200, 504], `POST /send from ${from} to ${to}`);
    message.succeeded = response?.status === 200;
    return message.succeeded;
  }
  return startClients(trial, CLIENTS, 'messages are handled', send, PAUSE_MS);
}
