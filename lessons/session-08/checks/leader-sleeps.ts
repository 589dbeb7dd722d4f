import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { RaftCluster } from '../../consensus/cluster.ts';
import { NODES } from '../../consensus/nodes.ts';
import { withElections } from '../../consensus/settings.ts';

export const check: Check = {
  id: 'leader-sleeps',
  property: 'A leader that was paused and replaced steps down when it wakes up',
  hints: [
    "A paused node doesn't notice that time has passed. What does it believe when it wakes up, and how does it find out the truth?",
    'Nodes that get its messages respond with a later term. becomeFollower enters that term, even if it came in a response.',
    'Nodes that get its heartbeats respond with a later term, which counts just like a later term in a request.',
  ],
  chapter: 'consensus/13-raft-leader-election.md#when-a-leader-gives-way',
  services: NODES,
  ...withElections,
  worthKeeping:
    'It shows two leaders in two terms side by side. What can go wrong is caught earlier, by a check of a single node.',
  async run(context: CheckContext) {
    const cluster = new RaftCluster(context);
    const old = await cluster.leader();
    await context.faults.pause(old.node);
    const next = await cluster.successorOf(old);
    await context.faults.resume(old.node);
    const awake = await cluster.health(old.node);
    const led = await cluster.leader({ after: old.term, hints: check.hints });
    await cluster.expectOneLeaderATerm();
    const response = awake ? `${awake.role} in term ${awake.term}` : 'nothing';
    context.fact(
      `${old.node} woke up and said "${response}" while ${next.node} led in term ${next.term}; then all followed ${led.node}`,
    );
  },
};
