import { campaigning } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { NODE_UNDER_TEST } from '../../shared/peer.ts';
import { stageCheck } from '../../shared/stages.ts';

export const check = stageCheck({
  id: 'sends-heartbeats',
  property: 'A leader sends heartbeats to all others, again and again',
  services: [NODE_UNDER_TEST],
  settings: campaigning,
  run: async (context) => (await Voters.play(context)).expectHeartbeats(),
});
