import type { CheckContext } from '../../../src/verify/authoring.ts';
import { divided } from '../../consensus/nodes.ts';
import { RaftPeer } from '../../consensus/peer.ts';
import { campaigning, TIME_LIMITS } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { NODE_UNDER_TEST } from '../../shared/peer.ts';
import { EMPTY_LOG } from '../../shared/position.ts';
import { stageCheck } from '../../shared/stages.ts';

const HOLDS_MS = 200;

/** Figure 8 of the Raft paper: entries from an earlier term can be replaced, even after a majority has confirmed them. */
export const check = stageCheck({
  id: 'leads-again',
  property: 'A node that leads again has forgotten what its followers confirmed in an earlier term',
  hints: [
    'A follower confirmed entries that another leader has since replaced. What does node1 know about that follower now?',
    'Whenever a node becomes the leader, it starts over for every follower: nothing is confirmed, and it sends from the end of its own log.',
  ],
  services: [NODE_UNDER_TEST],
  settings: { ...campaigning, MAX_ENTRIES_PER_APPEND: '1' },
  timeLimits: TIME_LIMITS,
  async run(context: CheckContext) {
    const peer = await RaftPeer.meet(context);
    const first = peer.entries(0, [1, 1, 1, 1], context.unique('first'));
    const before = await peer.overrule('its first four entries', EMPTY_LOG, () => first);
    const voters = await Voters.play(context);
    await replicateOldEntries(context, voters, first.length, before);

    voters.fallSilent();
    const second = peer.entries(0, [2], context.unique('second'));
    const between = await peer.overrule('another entry 1', EMPTY_LOG, () => second, {
      from: voters.names.at(-1)!,
    });
    await replicateOldEntries(context, voters, second.length, between);
    await context.holds('nothing is committed', () => expectNothingCommitted(context, voters), {
      forMs: HOLDS_MS,
    });
  },
});

/**
 * Elects node1, and lets just enough followers for a majority confirm the entries that it found in its log, but none of
 * its own.
 * @param count how many entries it found
 * @param after the term before this election
 */
async function replicateOldEntries(
  context: CheckContext,
  voters: Voters,
  count: number,
  after: number,
): Promise<void> {
  const { needed } = divided(NODE_UNDER_TEST);
  const done = new Set<string>();
  voters.onVote = ({ message }) => ({ data: { voteGranted: message.term > after } });
  voters.onAppend = ({ message }) => {
    const { term, to, data } = message;
    if (term <= after || !needed.includes(to)) return undefined;
    const fits = voters.logs.get(to)!.termAt(data.prevLogIndex) === data.prevLogTerm;
    if (!fits || data.prevLogIndex + data.entries.length <= count) return { data: voters.handle(message) };
    done.add(to);
    return undefined;
  };
  await voters.leads(after);
  await context.eventually(
    `${NODE_UNDER_TEST} goes back to where the log of ${needed.join(' and ')} agrees with its own, and sends the rest`,
    async () => {
      await expectNothingCommitted(context, voters);
      return done.size === needed.length;
    },
    { about: { nodes: [NODE_UNDER_TEST, ...needed] } },
  );
}

async function expectNothingCommitted(context: CheckContext, voters: Voters): Promise<undefined> {
  const { commitIndex, currentTerm } = await voters.status();
  context.expect(commitIndex === 0, {
    expected: `${NODE_UNDER_TEST} commits nothing, because no follower has confirmed an entry from term ${currentTerm}`,
    seen: `its commitIndex is ${commitIndex}`,
    about: { nodes: [NODE_UNDER_TEST], fields: { index: commitIndex } },
    conclusive: true,
  });
}
