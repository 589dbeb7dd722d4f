import { command } from '../../consensus/commands.ts';
import { campaigning, TIME_LIMITS } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { NODE_UNDER_TEST } from '../../shared/peer.ts';
import { stageCheck } from '../../shared/stages.ts';

export const check = stageCheck({
  id: 'takes-a-command',
  property: "A leader turns a client's command into an entry",
  hints: [
    "A leader responds once it has applied the command's entry. Does the entry get into its log, and then that far?",
    'If `effects.proposed` is null, the client gets a 421. If the leader never puts the entry in `effects.apply`, it gets a 504.',
  ],
  services: [NODE_UNDER_TEST],
  settings: campaigning,
  timeLimits: TIME_LIMITS,
  async run(context) {
    const voters = await Voters.play(context);
    await voters.leadsAndCommits();
    const { index } = await command(context, NODE_UNDER_TEST, 'color', 'blue', [NODE_UNDER_TEST]);
    const { key, value } = (await voters.log(index))[0]?.command ?? {};
    context.expectEqual({ key, value }, { key: 'color', value: 'blue' }, `the command in entry ${index}`);
  },
});
