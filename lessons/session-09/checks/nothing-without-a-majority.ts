import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { tryCommand } from '../../consensus/commands.ts';
import type { LogEntry } from '../../consensus/messages.ts';
import { divided } from '../../consensus/nodes.ts';
import { withElections } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { brief } from '../../shared/brief.ts';
import { NODE_UNDER_TEST } from '../../shared/peer.ts';

export const check: Check = {
  id: 'nothing-without-a-majority',
  property: "A leader doesn't commit or acknowledge an entry before a majority has it on disk",
  hints: [
    'There are three nodes, and the leader has the entry. How many others must have confirmed it?',
    "Count the leader and the peers whose matchIndex has reached the entry. A refusal isn't a success, and a message that was sent isn't a response.",
  ],
  chapter: 'consensus/14-log-replication.md#when-is-an-entry-committed',
  services: [NODE_UNDER_TEST],
  settings: {
    ...withElections.settings,
    ELECTION_MIN_MS: '900',
    ELECTION_MAX_MS: '1000',
    RPC_TIMEOUT_MS: '200',
  },
  worthKeeping:
    'In half a second, it finds what majority-is-enough sees only with luck: an entry that is committed too early.',
  async run(context: CheckContext) {
    const voters = await Voters.play(context);
    const { lastLogIndex: before } = await voters.leadsAndCommits();
    // No other node has accepted the new entries. Silence doesn't mean that a node has them.
    voters.onAppend = ({ message }) => {
      const { prevLogIndex, entries } = message.data;
      return prevLogIndex + entries.length <= before ? { data: voters.handle(message) } : undefined;
    };
    const waiting = tryCommand(context, NODE_UNDER_TEST, context.unique('c'), 'alone');
    let acknowledged = false;
    void waiting.then((response) => {
      acknowledged = response?.status === 200;
    });
    await context.holds(
      "entries that only the leader has aren't committed",
      async () => {
        const { commitIndex } = await voters.status();
        if (commitIndex <= before && !acknowledged) return undefined;
        return {
          expected: `${NODE_UNDER_TEST}, the only node with entries after ${before}, neither commits nor acknowledges them`,
          seen: acknowledged ? 'it returned 200' : `its commitIndex is ${commitIndex}`,
          about: { nodes: [NODE_UNDER_TEST], fields: { index: before + 1 } },
        };
      },
      { forMs: 600 },
    );
    // Together with the leader, just enough nodes for a majority confirm the entries.
    const { needed } = divided(NODE_UNDER_TEST);
    voters.onAppend = ({ message }) =>
      needed.includes(message.to) ? { data: voters.handle(message) } : undefined;
    const response = await waiting;
    await context.eventually(
      `${NODE_UNDER_TEST} commits the entries that ${needed.join(' and ')} accepted`,
      async () => {
        const { commitIndex } = await voters.status();
        return commitIndex > before;
      },
      { about: { nodes: [NODE_UNDER_TEST] } },
    );
    if (response?.status === 200) await expectKept(context, voters, response.body);
    context.fact(
      `nothing was committed before there was a response; after ${needed.join(' and ')} responded, the client got ${response?.status ?? 'no response'}`,
    );
  },
};

/** A leader counts itself toward the majority, so the entry must be on its own disk, too. */
async function expectKept(context: CheckContext, voters: Voters, { index, term }: LogEntry): Promise<void> {
  await context.faults.kill(NODE_UNDER_TEST);
  await context.faults.restart(NODE_UNDER_TEST);
  const [kept] = await voters.log(index);
  context.expect(kept?.term === term, {
    expected: `entry ${index} from term ${term}, which ${NODE_UNDER_TEST} acknowledged and counted itself for, is still in its log after it was killed`,
    seen: kept === undefined ? 'its log ends before it' : brief(kept),
    about: { nodes: [NODE_UNDER_TEST], fields: { index } },
    hints: [
      'The leader counted its own copy toward the majority. When did that copy reach its disk?',
      "Set effects.persist whenever the log changes, even if it's the leader that adds an entry.",
    ],
  });
}
