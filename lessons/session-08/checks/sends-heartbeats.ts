import { campaigning } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { SUBJECT } from '../../shared/peer.ts';
import { step } from '../../shared/stages.ts';

export const check = step({
  id: 'sends-heartbeats',
  promise: 'A leader sends heartbeats to all others, again and again',
  services: [SUBJECT],
  settings: campaigning,
  run: async (context) => (await Voters.play(context)).expectHeartbeats(),
});
