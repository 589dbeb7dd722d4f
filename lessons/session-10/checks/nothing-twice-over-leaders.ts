import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { KeyValues } from '../../consensus/key-values.ts';
import { startLedgerClients } from '../../consensus/ledger.ts';
import { NODES } from '../../consensus/nodes.ts';
import { withElections } from '../../consensus/settings.ts';
import { Cluster } from '../../shared/cluster.ts';
import { killAll } from '../../shared/kill-all.ts';
import { decided } from '../../shared/repeat-until.ts';

const CLIENTS = 6;
const REQUESTS = 12;

export const check: Check = {
  id: 'nothing-twice-over-leaders',
  property:
    'A request that is repeated at the next leader, or after all nodes were killed, still takes effect once',
  hints: [
    'The leader dies after the commit and before the response. How do the other nodes know that the request took effect?',
    'The table of clients is part of what apply builds from the log. So every node has it, and has it again after a restart.',
  ],
  chapter: 'consensus/15-consensus-system.md#did-it-count',
  worthKeeping:
    'It repeats a request after a change of leaders, and after a restart. The bugs behind a failure are caught earlier, by state-follows-the-log.',
  services: NODES,
  ...withElections,
  async run(context: CheckContext) {
    const cluster = new Cluster(context, NODES);
    await cluster.leader();
    const repeat = await appendOnce(context);
    const old = await cluster.leader();
    const clients = startLedgerClients(context, NODES, CLIENTS);
    await clients.more(REQUESTS);
    await context.faults.kill(old.node);
    const next = await cluster.successorOf(old);
    await clients.more(REQUESTS);
    await repeat(next.node, `after ${old.node} was killed`);
    await killAll(context, NODES);
    await clients.more(REQUESTS);
    await clients.stop();
    const done = await clients.expectOnce();
    await repeat(next.node, 'after all nodes were killed');
    context.fact(
      `${done} requests took effect once each, although ${old.node} was killed, ${next.node} took over, and then all were killed`,
    );
  },
};

/**
 * Sends one numbered append. The ledger's clients repeat a committed request only if a fault happens to cut
 * off its response.
 *
 * @returns a function that sends it again, and expects that it has no effect
 */
async function appendOnce(context: CheckContext): Promise<(node: string, when: string) => Promise<void>> {
  const store = new KeyValues(context);
  const key = context.unique('bill');
  const numbered = { client: context.unique('customer'), request: 1 };
  const send = (node: string) =>
    decided(context, `an append to ${key} at ${node}`, 200, () => store.append(node, key, 'a', { numbered }));
  await send('node1');
  return async (node, when) => {
    await send(node);
    await store.expectValue(node, key, 'a', `one request appended it, and was sent again ${when}`);
  };
}
