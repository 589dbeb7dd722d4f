import { stageCheck } from '../../shared/stages.ts';
import { expectEventually } from '../../store/expect-eventually.ts';
import { expectFields } from '../../store/expect-fields.ts';
import { KeyValues } from '../../store/key-values.ts';
import { NODES } from '../../store/nodes.ts';
import { withElections } from '../../store/settings.ts';

export const check = stageCheck({
  id: 'followers-apply',
  property: 'Every node applies committed entries, and serves eventual reads on its own',
  hints: [
    'Reads now have a level. Does a follower serve this one itself, and has it applied the entry?',
    'A `Replicate` leaves before its entries are committed, so the news can come with the next `Heartbeat`. Both have a "commitIndex".',
  ],
  services: NODES,
  ...withElections,
  async run(context) {
    await new KeyValues(context).write('node1', 'color', 'blue');
    for (const node of NODES) {
      await expectEventually(context, node, 'color', 'blue');
      await expectFields(context, node, 'GET /color?consistency=eventual', { servedBy: node });
    }
  },
});
