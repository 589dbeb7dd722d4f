import { TRIES_AGAIN } from '../../consensus/hints.ts';
import { campaigning } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { NODE_UNDER_TEST } from '../../shared/peer.ts';
import { stageCheck } from '../../shared/stages.ts';

export const check = stageCheck({
  id: 'runs-for-leader',
  property: 'A node that hears from no leader becomes a candidate, and votes for itself',
  services: [NODE_UNDER_TEST],
  settings: campaigning,
  async run(context) {
    const voters = await Voters.play(context);
    voters.fallSilent();
    let seen = '';
    const runsAfter = async (term: number) => {
      const { state, currentTerm, votedFor } = await voters.status();
      seen = `it's a ${state} in term ${currentTerm}, and votedFor is ${votedFor}`;
      return state === 'candidate' && currentTerm > term && votedFor === NODE_UNDER_TEST && currentTerm;
    };
    const first = await context.eventually(
      `${NODE_UNDER_TEST} becomes a candidate in a new term`,
      () => runsAfter(0),
      {
        seen: () => seen,
      },
    );
    await context.eventually(
      `${NODE_UNDER_TEST}, which gets no votes, starts over in a term after ${first}`,
      () => runsAfter(first),
      {
        seen: () => seen,
        hints: TRIES_AGAIN,
      },
    );
  },
});
