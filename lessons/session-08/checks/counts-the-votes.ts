import { type Check, type CheckContext, lookAt } from '../../../src/verify/authoring.ts';
import { TRIES_AGAIN } from '../../consensus/hints.ts';
import { divided } from '../../consensus/nodes.ts';
import { CAMPAIGNING_MAX_MS, campaigning } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { NODE_UNDER_TEST } from '../../shared/peer.ts';

/** A busy machine can't be the cause this many times in a row. */
const TRIES = 3;

export const check: Check = {
  id: 'counts-the-votes',
  property: 'A candidate becomes the leader once a majority has voted for it in this term, and not before',
  hints: [
    'There are three nodes. How many votes does a candidate need to lead? And what is a vote worth if it arrives when its term is over?',
    'onRequestVoteResponse: ignore it unless the node is a candidate and the response is from currentTerm. Count only voteGranted, and compare with hasMajority of all nodes.',
    "Count a response only if it grants the vote, the node is still a candidate, and its term is `node.currentTerm`. Each election begins with only the node's own vote.",
  ],
  chapter: 'consensus/13-raft-leader-election.md#counting-votes',
  services: [NODE_UNDER_TEST],
  settings: campaigning,
  async run(context: CheckContext) {
    const voters = await Voters.play(context);
    const { currentTerm: before } = await voters.status();
    const expectNoLeader = async (why: string) => {
      const { state, currentTerm } = await voters.status();
      const led = voters.appends.filter(({ message }) => message.term > before);
      const term = led[0]?.message.term ?? currentTerm;
      context.expect(state !== 'leader' && led.length === 0, () => ({
        expected: `${NODE_UNDER_TEST} doesn't lead: ${why}`,
        seen: `it became the leader in term ${term}, and has sent ${led.length} AppendEntries`,
        impact: `${NODE_UNDER_TEST} leads in term ${term} with no vote but its own`,
        about: {
          nodes: [NODE_UNDER_TEST],
          fields: { type: 'RequestVote', term },
        },
        shownBy: [
          {
            node: NODE_UNDER_TEST,
            state: { role: 'leader', term },
            otherwise: lookAt(NODE_UNDER_TEST, `has led in term ${term}`),
          },
        ],
      }));
    };

    voters.fallSilent();
    voters.onVote = () => ({ data: { voteGranted: false } });
    const refused = await voters.candidacy(before);
    await context.eventually(
      `${NODE_UNDER_TEST} starts another election when all others refuse`,
      async () => {
        const hasAskedAgain = voters.votes.some(({ message }) => message.term > refused.message.term);
        await expectNoLeader('all others refused, and a refusal is a response but not a vote');
        return hasAskedAgain;
      },
      { about: { nodes: [NODE_UNDER_TEST] }, hints: TRIES_AGAIN },
    );

    const late = await grantTooLate(context, voters);
    await context.holds(
      "late votes don't count",
      async () => {
        await expectNoLeader(`the votes it got are from term ${late}, and it is a candidate in a later one`);
        return undefined;
      },
      { forMs: CAMPAIGNING_MAX_MS / 2 },
    );

    // Just enough nodes for a majority, together with node1's own vote.
    const { needed } = divided(NODE_UNDER_TEST);
    voters.onAppend = ({ message }) => ({ data: voters.handle(message) });
    voters.onVote = ({ message }) => ({ data: { voteGranted: needed.includes(message.to) } });
    const { currentTerm: term } = await voters.leads(late);
    await context.eventually(
      `${NODE_UNDER_TEST} tells all others that it leads`,
      () => voters.names.every((name) => voters.appends.some(({ message }) => message.to === name)),
      { about: { nodes: [NODE_UNDER_TEST] } },
    );
    await leadsOn(context, voters, needed, term);
    context.fact(
      `refusals and votes from term ${late} didn't count; with the votes of ${needed.length} of ${voters.names.length} it led in term ${term}`,
    );
  },
};

/**
 * Lets all others grant their votes, but delivers the responses when node1 is already in a later term.
 * Returns the term of the votes.
 */
async function grantTooLate(context: CheckContext, voters: Voters): Promise<number> {
  const past = Math.max(...voters.votes.map(({ message }) => message.term));
  const isOver = Promise.withResolvers<void>();
  let term: number | undefined;
  // A candidate may repeat its request to nodes that haven't responded.
  const granted = new Set<string>();
  voters.onVote = async ({ message }) => {
    if (message.term > past) term ??= message.term;
    if (message.term !== term) return undefined;
    await isOver.promise;
    granted.add(message.to);
    return { data: { voteGranted: true } };
  };
  await context.eventually(
    `${NODE_UNDER_TEST} starts another election when it gets no response`,
    () => voters.votes.some(({ message }) => term !== undefined && message.term > term),
    { about: { nodes: [NODE_UNDER_TEST] } },
  );
  isOver.resolve();
  await context.eventually(
    'the votes from an earlier term arrive',
    () => granted.size === voters.names.length,
  );
  return term!;
}

/**
 * Expects node1 to keep leading while just enough nodes for a majority respond. A busy machine can interrupt
 * that, but not every time.
 */
async function leadsOn(
  context: CheckContext,
  voters: Voters,
  needed: readonly string[],
  term: number,
): Promise<void> {
  voters.onAppend = ({ message }) =>
    needed.includes(message.to) ? { data: voters.handle(message) } : undefined;
  const ended: number[] = [];
  for (let led = term; ended.length < TRIES; led = (await voters.leads(led)).currentTerm) {
    await context.elapse(3 * CAMPAIGNING_MAX_MS);
    const { state, currentTerm } = await voters.status();
    if (state === 'leader' && currentTerm === led) return;
    ended.push(led);
  }
  context.broken({
    expected: `${NODE_UNDER_TEST} keeps leading while it gets responses from ${needed.join(' and ')}, because together they are a majority`,
    seen: `it led in terms ${ended.join(', ')}, and stepped down each time`,
    about: { nodes: [NODE_UNDER_TEST] },
    hints: [
      'Together with the leader itself, a majority is still there. What should a leader do when its election timer fires?',
      'When the election timer of a leader fires, the provided code counts the peers that have responded, and the leader itself.',
      'A leader gets the `{electionTimeout|ElectionTimeout}` input, too, and starts no election then. If it counts the nodes that have responded, it includes itself.',
    ],
  });
}
