import { type CheckContext, type Hints, withHints } from '../../../src/verify/authoring.ts';
import { KeyValues } from '../../consensus/key-values.ts';
import { campaigning, TIME_LIMITS } from '../../consensus/settings.ts';
import { Voters } from '../../consensus/voters.ts';
import { brief } from '../../shared/brief.ts';
import { NODE_UNDER_TEST } from '../../shared/peer.ts';
import { stageCheck } from '../../shared/stages.ts';

const SAYS_WHAT_IT_WROTE: Hints = [
  'The response to a write describes the key afterward. Which entry has just changed it?',
  "In the `Outcome`, `held` has the new value, and the entry's index as its `version`, even after a delete.",
];

export const check = stageCheck({
  id: 'writes-and-reads',
  property: 'A leader writes, reads, and deletes a key',
  services: [NODE_UNDER_TEST],
  settings: campaigning,
  timeLimits: TIME_LIMITS,
  async run(context: CheckContext) {
    await (await Voters.play(context)).leadsAndCommits();
    const store = new KeyValues(context);
    const written = await store.write(NODE_UNDER_TEST, 'color', 'blue');
    const { value, version } = await store.expectValue(
      NODE_UNDER_TEST,
      'color',
      'blue',
      'it was just written',
    );
    const said = { value: written?.value, version: written?.version };
    await withHints(SAYS_WHAT_IT_WROTE, () =>
      context.expectEqual(said, { value, version }, 'the response to PUT /kv/color'),
    );
    const erased = await store.erase(NODE_UNDER_TEST, 'color');
    // On a busy machine, the request may have been repeated, and then found nothing to delete.
    context.expect(!context.virtual || erased?.version > version, {
      expected: `DELETE /kv/color returns the index of its entry as "version", which is above ${version}`,
      seen: brief(erased),
      hints: SAYS_WHAT_IT_WROTE,
    });
    await store.expectGone(NODE_UNDER_TEST, 'color', 'it was just deleted');
  },
});
