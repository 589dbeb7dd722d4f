import { command } from '../../consensus/commands.ts';
import { campaigning, TIME_LIMITS } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { SUBJECT } from '../../shared/peer.ts';
import { step } from '../../shared/stages.ts';

export const check = step({
  id: 'takes-a-command',
  promise: "A leader turns a client's command into an entry",
  services: [SUBJECT],
  settings: campaigning,
  timeLimits: TIME_LIMITS,
  async run(context) {
    const voters = await Voters.play(context);
    await voters.leadsAndCommits();
    const { index } = await command(context, SUBJECT, 'color', 'blue', [SUBJECT]);
    const { key, value } = (await voters.log(index))[0]?.command ?? {};
    context.expectEqual({ key, value }, { key: 'color', value: 'blue' }, `the command in entry ${index}`);
  },
});
