import { KeyValues } from '../../consensus/key-values.ts';
import { campaigning, TIME_LIMITS } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { NODE_UNDER_TEST } from '../../shared/peer.ts';
import { stageCheck } from '../../shared/stages.ts';

export const check = stageCheck({
  id: 'writes-and-reads',
  property: 'A leader writes, reads, and deletes a key',
  services: [NODE_UNDER_TEST],
  settings: campaigning,
  timeLimits: TIME_LIMITS,
  async run(context) {
    await (await Voters.play(context)).leadsAndCommits();
    const store = new KeyValues(context);
    await store.write(NODE_UNDER_TEST, 'color', 'blue');
    await store.expectValue(NODE_UNDER_TEST, 'color', 'blue', 'it was just written');
    await store.erase(NODE_UNDER_TEST, 'color');
    await store.expectGone(NODE_UNDER_TEST, 'color', 'it was just deleted');
  },
});
