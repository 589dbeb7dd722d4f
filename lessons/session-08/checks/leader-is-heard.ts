import { type Check, type CheckContext, type Hints, withHints } from '../../../src/verify/authoring.ts';
import type { AppendEntries } from '../../consensus/messages.ts';
import { RaftPeer } from '../../consensus/peer.ts';
import { CAMPAIGNING_MAX_MS, CAMPAIGNING_MIN_MS, campaigning } from '../../consensus/settings.ts';
import { type Received, Voters } from '../../consensus/voters.ts';
import { NODE_UNDER_TEST } from '../../shared/peer.ts';
import { EMPTY_LOG } from '../../shared/position.ts';

/** How many terms to skip, so that no node gets there through elections of its own. */
const AHEAD = 10_000;
const HEARD_WITHIN_MS = 3_000;
/** This many long pauses without a single short one can't be chance. */
const LONG_PAUSES = 6;
const PAUSES_WITHIN_MS = 15_000;

const TIMER_RUNS_AGAIN: Hints = [
  'The node has stepped down, and hears from no leader. Is its election timer running?',
  'The election timer fires only once, even at a leader. Set effects.resetElectionTimer whenever it fires.',
];

export const check: Check = {
  id: 'leader-is-heard',
  property: 'A leader keeps sending heartbeats to all nodes until it hears of a later term',
  hints: [
    'A leader sees a higher term, in a response or in a request. Is it still the leader?',
    'The provided code calls becomeFollower for every later term, whatever message it came with. Enter the term, clear the vote, and become a follower, whatever the node was before.',
    "Compare the term of every request and every response with `node.currentTerm`, before you look at its type or at the node's role.",
  ],
  chapter: 'consensus/12-raft-algorithm.md#terms',
  services: [NODE_UNDER_TEST],
  settings: campaigning,
  async run(context: CheckContext) {
    const voters = await Voters.play(context);
    const peer = await RaftPeer.meet(context);
    await voters.expectHeartbeats();
    for (const name of voters.names) await isInTime(context, voters, name);
    // Long enough for the election timer to fire while node1 leads.
    await context.elapse(CAMPAIGNING_MAX_MS);

    // node1 hears of a later term in the response to a heartbeat.
    const { currentTerm: one } = await voters.leads();
    const respondAsUsual = voters.onAppend;
    voters.onAppend = ({ message }) => ({
      term: Math.max(message.term, one + AHEAD),
      data: { success: false, matchIndex: 0 },
    });
    voters.onVote = ({ message }) => ({ data: { voteGranted: message.term > one + AHEAD } });
    await stepsDown(context, voters, one, 'in a response');
    voters.onAppend = respondAsUsual;

    // This time, it hears of a later term from a candidate.
    const { currentTerm: two } = await withHints(TIMER_RUNS_AGAIN, () => voters.leads(one));
    const vote = await peer.askForVote(two + AHEAD, EMPTY_LOG, 'node3');
    // A leader may ignore a candidate, but not another leader.
    const isIgnored = !vote.granted && vote.term < two + AHEAD;
    if (isIgnored) await peer.append(EMPTY_LOG, [], { term: two + AHEAD, from: 'node3' });
    await stepsDown(context, voters, two, isIgnored ? 'from its leader' : 'from a candidate');
    context.fact(`it led in terms ${one} and ${two}, each time until it heard of a later one`);
  },
};

/**
 * Expects heartbeats to come in time. A single short pause shows that they can. If there are many long pauses
 * and no short one, the cause is the timer, not a busy machine.
 */
async function isInTime(context: CheckContext, voters: Voters, name: string): Promise<void> {
  const expected = `${name} hears from ${NODE_UNDER_TEST} more often than every ${CAMPAIGNING_MIN_MS} ms, or else it would start an election (HEARTBEAT_MS is ${campaigning.HEARTBEAT_MS})`;
  const pauses = await context.eventually(
    expected,
    () => {
      const all = pausesBetween(voters.appends.filter(({ message }) => message.to === name));
      return (all.length >= LONG_PAUSES || all.some((ms) => ms < CAMPAIGNING_MIN_MS)) && all;
    },
    { withinMs: PAUSES_WITHIN_MS },
  );
  context.expect(Math.min(...pauses) < CAMPAIGNING_MIN_MS, {
    expected,
    seen: `the pauses between messages from ${NODE_UNDER_TEST} were ${pauses.join(', ')} ms`,
    about: { nodes: [NODE_UNDER_TEST] },
    hints: [
      'How long do the followers wait for a leader before they start an election?',
      'The provided code sends a heartbeat to all peers every HEARTBEAT_MS. Does it still do that?',
      'Send a heartbeat to all peers for every `{heartbeatTimeout|HeartbeatTimeout}` input.',
    ],
  });
}

/**
 * The times between heartbeats of the same term, in ms. The first heartbeat comes with the election rather than from the
 * timer, so the pause after it doesn't count.
 */
function pausesBetween(heard: readonly Received<AppendEntries>[]): number[] {
  return heard.flatMap(({ message, sentAt }, n) => {
    const [first, before] = [heard[n - 2], heard[n - 1]];
    const isOneTerm = first?.message.term === message.term && before?.message.term === message.term;
    return isOneTerm ? [Math.round(sentAt - before.sentAt)] : [];
  });
}

/**
 * Expects node1, the leader of term `old`, to step down after hearing of a much later term, in which no node
 * has voted for it.
 */
async function stepsDown(context: CheckContext, voters: Voters, old: number, how: string): Promise<void> {
  const later = old + AHEAD;
  const { state, currentTerm } = await context.eventually(
    `${NODE_UNDER_TEST}, which led in term ${old}, enters term ${later}, which it heard of ${how}`,
    async () => {
      const status = await voters.status();
      return status.currentTerm >= later && status;
    },
    { withinMs: HEARD_WITHIN_MS, about: { nodes: [NODE_UNDER_TEST], fields: { term: later } } },
  );
  const led = voters.appends.filter(({ message }) => message.term === later);
  context.expect(led.length === 0 && (state !== 'leader' || currentTerm > later), {
    expected: `${NODE_UNDER_TEST}, which led in term ${old}, doesn't lead in term ${later}, which it heard of ${how}`,
    seen: `it is ${state} in term ${currentTerm}, and has sent ${led.length} AppendEntries in term ${later}`,
    about: { nodes: [NODE_UNDER_TEST], fields: { term: later } },
  });
}
