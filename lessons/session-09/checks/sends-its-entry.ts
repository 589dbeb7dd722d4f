import { campaigning, TIME_LIMITS } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { NODE_UNDER_TEST } from '../../shared/peer.ts';
import { stageCheck } from '../../shared/stages.ts';

export const check = stageCheck({
  id: 'sends-its-entry',
  property: 'A new leader writes an entry of its own, and sends it to its followers',
  services: [NODE_UNDER_TEST],
  settings: campaigning,
  timeLimits: TIME_LIMITS,
  async run(context) {
    const voters = await Voters.play(context);
    await voters.leads();
    await context.eventually(`${NODE_UNDER_TEST} sends all others an entry whose command is null`, () =>
      [...voters.logs.values()].every(({ entries }) => entries[0]?.command === null),
    );
  },
});
