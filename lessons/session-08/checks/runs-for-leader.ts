import { campaigning } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { SUBJECT } from '../../shared/peer.ts';
import { step } from '../../shared/stages.ts';

export const check = step({
  id: 'runs-for-leader',
  promise: 'A node that hears from no leader becomes a candidate, and votes for itself',
  services: [SUBJECT],
  settings: campaigning,
  async run(context) {
    const voters = await Voters.play(context);
    voters.fallSilent();
    let seen = '';
    const runs = async () => {
      const { state, currentTerm, votedFor } = await voters.status();
      seen = `it's a ${state} in term ${currentTerm}, and votedFor is ${votedFor}`;
      return state === 'candidate' && currentTerm > 0 && votedFor === SUBJECT;
    };
    await context.eventually(`${SUBJECT} becomes a candidate in a new term`, runs, { seen: () => seen });
  },
});
