import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { RaftPeer } from '../../consensus/peer.ts';
import { withElections } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { NODE_UNDER_TEST } from '../../shared/peer.ts';

const MIN_MS = 600;
const MAX_MS = 700;
const EVERY_MS = 40;
const HEARTBEATS = 30;
/** Timers may fire a little early, ms. */
const TOLERANCE_MS = 150;
/**
 * On a busy machine, a timer may fire much too early, because it starts from the time at which the program
 * last got the processor. That doesn't happen this many times in a row.
 */
const TRIES = 3;

export const check: Check = {
  id: 'waits-for-a-leader-only',
  property:
    'A node restarts its election timer for the current leader and when it grants a vote, not for a candidate it refuses',
  hints: [
    "A candidate that can't win keeps asking for votes. Will any other node ever get to start an election?",
    'Set resetElectionTimer when the node hears from the leader of this term, grants a vote, or starts an election itself. Never set it when the node refuses.',
  ],
  chapter: 'consensus/13-raft-leader-election.md#what-resets-the-timer',
  services: [NODE_UNDER_TEST],
  settings: { ...withElections.settings, ELECTION_MIN_MS: String(MIN_MS), ELECTION_MAX_MS: String(MAX_MS) },
  async run(context: CheckContext) {
    const voters = await Voters.play(context);
    voters.fallSilent();
    const peer = await RaftPeer.meet(context);
    await expectWait(context, "the leader's heartbeat", () =>
      electionDuringHeartbeats(context, voters, peer),
    );
    await expectWait(context, 'granting its vote', () => electionAfterVote(context, voters, peer));
    const refused = await refusalsDontHoldItUp(context, voters, peer);
    context.fact(
      `${HEARTBEATS} heartbeats and a vote restarted its timer, and ${refused} refused messages didn't`,
    );
  },
};

/**
 * @param election sends a message that restarts the timer, and returns how soon node1 started an election
 * anyway, ms
 */
async function expectWait(
  context: CheckContext,
  what: string,
  election: () => Promise<number | undefined>,
): Promise<void> {
  const seen: number[] = [];
  while (seen.length < TRIES) {
    const ms = await election();
    if (ms === undefined) return;
    seen.push(ms);
  }
  context.broken({
    expected: `after ${what}, ${NODE_UNDER_TEST} waits at least ${MIN_MS} ms before it starts an election`,
    seen: `in ${TRIES} tries, it started one ${seen.join(', ')} ms after that message was sent`,
    about: { nodes: [NODE_UNDER_TEST] },
    hints: [
      'There is a leader, or a candidate that may soon be one. What would another election achieve?',
      'A message from the current leader restarts the election timer, and so does a vote for a candidate.',
    ],
  });
}

async function electionDuringHeartbeats(
  context: CheckContext,
  voters: Voters,
  peer: RaftPeer,
): Promise<number | undefined> {
  const accepted: { at: number; term: number }[] = [];
  for (let n = 0; n < HEARTBEATS; n++) {
    const { currentTerm } = await peer.status();
    const at = Date.now();
    const term = Math.max(peer.term + 10, currentTerm);
    const { success } = await peer.append(peer.end, [], { term });
    if (success) accepted.unshift({ at, term });
    await context.elapse(EVERY_MS);
    // An election can begin between two rounds, so earlier heartbeats count, too.
    for (const heartbeat of accepted) {
      const ms = earlyElection(context, voters, heartbeat.at, heartbeat.term);
      if (ms !== undefined) return ms;
    }
  }
  return undefined;
}

async function electionAfterVote(
  context: CheckContext,
  voters: Voters,
  peer: RaftPeer,
): Promise<number | undefined> {
  const { end } = peer;
  // Once it runs for leader, its timer has just started, and it knows no leader that it could stay with.
  await voters.candidacy((await peer.status()).currentTerm);
  // node1 has waited for half of its timeout. If it grants a vote now, it must start over.
  await context.elapse(MIN_MS / 2);
  let at = 0;
  const { granted, term } = await peer.inLaterTerm((later) => {
    at = Date.now();
    return peer.askForVote(later, { index: end.index + 1, term: later - 1 });
  });
  context.expectEqual(granted, true, `"voteGranted" in node1's response to node2 in term ${term}`);
  await context.elapse(MIN_MS);
  return earlyElection(context, voters, at, term);
}

/**
 * How soon node1 started an election after a message, ms; undefined if it waited as promised. An election in the
 * message's own term may have started earlier, so only later terms count.
 *
 * @param at when the message was sent, epoch ms
 */
function earlyElection(context: CheckContext, voters: Voters, at: number, term: number): number | undefined {
  const early = voters.votes.find(
    ({ message, sentAt }) =>
      message.term > term && sentAt < at + MIN_MS - TOLERANCE_MS - context.proxy.clock.toleranceMs,
  );
  return early && Math.round(early.sentAt - at);
}

/**
 * A candidate or an old leader that is refused again and again must not hold up an election. Returns the
 * number of refusals.
 */
async function refusalsDontHoldItUp(context: CheckContext, voters: Voters, peer: RaftPeer): Promise<number> {
  const { end } = peer;
  const voteRequests = voters.votes.length;
  const { currentTerm: before } = await peer.status();
  let refused = 0;
  await context.eventually(
    `${NODE_UNDER_TEST} starts an election although node3 keeps asking for its vote, which it refuses, and node2 keeps sending heartbeats from an earlier term`,
    async () => {
      const vote = await peer.askForVote(before, end, 'node3');
      if (!vote.granted) refused += 1;
      const stale = await peer.append(end, [], { term: before - 1 });
      if (!stale.success) refused += 1;
      return voters.votes.length > voteRequests;
    },
    { withinMs: 12 * MAX_MS, seen: () => `it refused ${refused} times and never started one` },
  );
  return refused;
}
