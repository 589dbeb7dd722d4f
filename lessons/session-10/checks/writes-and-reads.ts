import { KeyValues } from '../../consensus/key-values.ts';
import { campaigning, TIME_LIMITS } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { SUBJECT } from '../../shared/peer.ts';
import { step } from '../../shared/stages.ts';

export const check = step({
  id: 'writes-and-reads',
  promise: 'A leader writes, reads, and deletes a key',
  services: [SUBJECT],
  settings: campaigning,
  timeLimits: TIME_LIMITS,
  async run(context) {
    await (await Voters.play(context)).leadsAndCommits();
    const store = new KeyValues(context);
    await store.write(SUBJECT, 'color', 'blue');
    await store.expectValue(SUBJECT, 'color', 'blue', 'it was just written');
    await store.erase(SUBJECT, 'color');
    await store.expectGone(SUBJECT, 'color', 'it was just deleted');
  },
});
