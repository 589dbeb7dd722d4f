import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { RaftCluster } from '../../consensus/cluster.ts';
import { NODES } from '../../consensus/nodes.ts';
import { ELECTION_MAX_MS, withElections } from '../../consensus/settings.ts';
import { failAfterEachMessage } from '../../shared/power-failure.ts';

/** More messages than an election takes. A leader that already replicates its log may never run out of them. */
const MOMENTS = 30;

export const check: Check = {
  id: 'power-failure',
  property: 'At whatever moment of an election the power fails, every node still knows its term and its vote',
  hints: [
    'When a candidate gets a vote, what is on the disk of the node that gave it?',
    'Set effects.persist whenever currentTerm or votedFor changes. The shell then writes them to disk before anything is sent.',
  ],
  chapter: 'consensus/13-raft-leader-election.md#one-vote-a-term',
  canRun: 'virtual-only',
  world: 'rough',
  worthKeeping: 'It tries every moment, and the other checks only one.',
  services: NODES,
  // Few heartbeats, because it's the messages before them that matter.
  settings: { ...withElections.settings, HEARTBEAT_MS: '200' },
  liveCannotShow: 'whether a node calls fsync',
  async run(context: CheckContext) {
    const cluster = new RaftCluster(context);
    const count = await failAfterEachMessage(
      context,
      NODES,
      async () => ({
        run: () => context.elapse(ELECTION_MAX_MS),
        expectKept: async () => void (await Promise.all(NODES.map((node) => cluster.status(node)))),
      }),
      MOMENTS,
    );
    await cluster.expectFigure3();
    context.fact(`the power failed at ${count} different moments`);
  },
};
