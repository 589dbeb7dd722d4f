import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { expectInLog } from '../../shared/acknowledged.ts';
import { StoreCluster } from '../../store/cluster.ts';
import { KeyValues } from '../../store/key-values.ts';
import { NODES, without } from '../../store/nodes.ts';
import { ELECTION_MAX_MS, withElections } from '../../store/settings.ts';
import { startWriters } from '../../store/writers.ts';

const CLIENTS = 5;
const WRITES = 25;
const WITHIN_MS = 4 * ELECTION_MAX_MS;

export const check: Check = {
  id: 'leader-dies',
  property: 'If the leader is killed under load, another node soon leads, and no acknowledged write is lost',
  hints: [
    'The dead leader had acknowledged writes. Which nodes have them, and can a node without them be elected?',
    "Acknowledge only what a majority has (write), say yes only to what's on disk (takeOver), and don't vote for a log that's behind (shouldGrantVote).",
    "Find the write's entry in the timeline. Which nodes had confirmed it when the client got its 200? One of them voted for the next leader, so check what that candidate said about its log.",
  ],
  chapter: 'data-store/06-replication.md#who-next',
  live: 'a real leader is killed, and the others go on',
  services: NODES,
  ...withElections,
  worthKeeping:
    'This is what the session is about. Every way to fail it that we know of is caught earlier, by a narrower check.',
  async run(context: CheckContext) {
    const cluster = new StoreCluster(context);
    const store = new KeyValues(context);
    const old = await cluster.leader();
    const writers = startWriters(context, NODES, CLIENTS);
    await writers.more(WRITES);
    const before = writers.acknowledged.length;
    await context.faults.kill(old.node);
    const began = performance.now();
    const next = await cluster.successorOf(old, WITHIN_MS);
    const electedMs = Math.round(performance.now() - began);
    await writers.more(WRITES);
    await writers.stop();
    for (const node of without(old.node)) await store.write(node, context.unique('after'), 'the election');
    await context.faults.restart(old.node);
    expectInLog(context, writers.acknowledged, await cluster.logsAgree(), 'all logs');
    const last = writers.acknowledged[before - 1]!;
    await store.expectValue(
      old.node,
      last.key,
      last.value,
      `acknowledged by ${old.node} before it was killed`,
    );
    context.fact(
      `${next.node} led after ${electedMs} ms, and all ${writers.acknowledged.length} acknowledged writes are there, ${before} of them from before the kill`,
    );
  },
};
