import { campaigning, TIME_LIMITS } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { SUBJECT } from '../../shared/peer.ts';
import { step } from '../../shared/stages.ts';

export const check = step({
  id: 'wins-an-election',
  promise: 'A candidate that gets the votes becomes the leader',
  services: [SUBJECT],
  settings: campaigning,
  timeLimits: TIME_LIMITS,
  run: async (context) => void (await (await Voters.play(context)).leads()),
});
