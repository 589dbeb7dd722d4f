import { expect, test } from 'vitest';
import { RaftPeer } from '../../../../../lessons/consensus/peer.ts';
import type { Message } from '../../../../../lessons/shared/cluster.ts';
import { EMPTY_LOG } from '../../../../../lessons/shared/position.ts';
import { createState, step } from '../../../../../solutions/consensus/core.ts';
import type { RaftMessage } from '../../../../../solutions/consensus/messages.ts';
import { SAME_CLOCK } from '../../../../../src/stack/nodes-clock.ts';
import type { CheckContext, NodeResponse } from '../../../../../src/verify/check.ts';

/**
 * A check context whose node1 is the solution's core.
 *
 * @param elections how many election timeouts pass before each message arrives, from the first message on
 */
function contextOfStandingNode(elections: readonly number[]) {
  const node = createState('node1', ['node2', 'node3'], { currentTerm: 1, votedFor: null, log: [] });
  const heard: Message[] = [];
  const response = (body: unknown): NodeResponse => ({ seq: 1, status: 200, headers: {}, body, ms: 0 });
  const status = () => ({ ...node, lastLogIndex: node.log.length, lastLogTerm: node.log.at(-1)?.term ?? 0 });
  const receive = (message: RaftMessage) => {
    for (let n = 0; n < (elections[heard.length] ?? 0); n++) step(node, { type: 'electionTimeout' });
    heard.push(message);
    return step(node, { type: 'request', message }).reply;
  };
  const context = {
    proxy: { clock: SAME_CLOCK },
    lastRequest: () => undefined,
    node: () => ({
      call: async (_method: string, path: string, body: unknown) =>
        response(path === '/status' ? status() : receive(body as RaftMessage)),
    }),
    expectStatus: () => {},
    expect: (holds: boolean) => expect(holds).toBe(true),
  };
  return { context: context as unknown as CheckContext, heard, node };
}

test("a message that's refused because of its old term is sent again in a later one", async () => {
  const { context, heard, node } = contextOfStandingNode([20, 7, 0]);
  const peer = await RaftPeer.meet(context);
  const entries = peer.entries(0, [1], 'e');
  const { success, term } = await peer.inLaterTerm((later) =>
    peer.append(EMPTY_LOG, entries, { term: later }),
  );
  expect(success).toBe(true);
  expect(heard).toHaveLength(3);
  expect(node).toMatchObject({ currentTerm: term, leader: 'node2', log: entries });
});

test('a refusal for any other reason is final', async () => {
  const { context, heard } = contextOfStandingNode([]);
  const peer = await RaftPeer.meet(context);
  const gap = { index: 3, term: 1 };
  const { success } = await peer.inLaterTerm((term) => peer.append(gap, [], { term }));
  expect(success).toBe(false);
  expect(heard).toHaveLength(1);
});

test("a node that always claims to be in a later term isn't asked forever", async () => {
  const { context } = contextOfStandingNode(Array.from({ length: 100 }, () => 20));
  const peer = await RaftPeer.meet(context);
  const { granted } = await peer.inLaterTerm((term) => peer.askForVote(term, EMPTY_LOG));
  expect(granted).toBe(false);
});
