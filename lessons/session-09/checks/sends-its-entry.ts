import { campaigning, TIME_LIMITS } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { SUBJECT } from '../../shared/peer.ts';
import { step } from '../../shared/stages.ts';

export const check = step({
  id: 'sends-its-entry',
  promise: 'A new leader writes an entry of its own, and sends it to its followers',
  services: [SUBJECT],
  settings: campaigning,
  timeLimits: TIME_LIMITS,
  async run(context) {
    const voters = await Voters.play(context);
    await voters.leads();
    await context.eventually(`${SUBJECT} sends all others an entry whose command is null`, () =>
      [...voters.logs.values()].every(({ entries }) => entries[0]?.command === null),
    );
  },
});
