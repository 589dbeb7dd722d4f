import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { RaftCluster } from '../../consensus/cluster.ts';
import { NODES } from '../../consensus/nodes.ts';
import { withElections } from '../../consensus/settings.ts';

export const check: Check = {
  id: 'leader-dies',
  property:
    'If the leader is killed, another node soon leads in a later term, and the old leader follows when it comes back',
  hints: [
    'The followers no longer hear from a leader. Which of them acts, and in which term?',
    'onElectionTimeout enters the next term, and becomeFollower clears the vote from the previous term. Otherwise, no node could ever vote again.',
    'Each election is in the next term, and entering a term clears `node.votedFor`. Otherwise, no node could ever vote again.',
  ],
  chapter: 'consensus/13-raft-leader-election.md#an-election',
  live: 'a real leader is killed, and the others go on',
  services: NODES,
  ...withElections,
  worthKeeping:
    'This is what the session is about. Every way to fail it that we know of is caught earlier, by a narrower check.',
  async run(context: CheckContext) {
    const cluster = new RaftCluster(context);
    const old = await cluster.leader();
    await context.faults.kill(old.node);
    const began = performance.now();
    const next = await cluster.successorOf(old);
    const ms = Math.round(performance.now() - began);
    await context.faults.restart(old.node);
    const led = await cluster.leader({ after: old.term, hints: check.hints });
    await cluster.expectOneLeaderATerm();
    context.fact(
      `${next.node} led ${ms} ms after ${old.node} was killed, in term ${next.term}; in the end, all followed ${led.node}`,
    );
  },
};
