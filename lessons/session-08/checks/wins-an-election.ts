import { campaigning, TIME_LIMITS } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { NODE_UNDER_TEST } from '../../shared/peer.ts';
import { stageCheck } from '../../shared/stages.ts';

export const check = stageCheck({
  id: 'wins-an-election',
  property: 'A candidate that gets the votes becomes the leader',
  services: [NODE_UNDER_TEST],
  settings: campaigning,
  timeLimits: TIME_LIMITS,
  async run(context) {
    const { leader } = await (await Voters.play(context)).leads();
    context.expectEqual(
      leader,
      NODE_UNDER_TEST,
      `"leader" in the status of ${NODE_UNDER_TEST}, which leads,`,
    );
  },
});
