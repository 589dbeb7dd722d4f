import { expectObjectsOnly, expectTooLarge } from '../../shared/bad-requests.ts';
import { stageCheck } from '../../shared/stages.ts';
import { shortTimeouts } from '../settings.ts';

export const check = stageCheck({
  id: 'bad-bodies',
  property: "A node refuses a body that's too large, or isn't a JSON object",
  services: ['node2'],
  settings: shortTimeouts,
  async run(context) {
    await expectObjectsOnly(context, 'node2', ['/message', '/send']);
    await expectTooLarge(context, 'node2', '/message', { id: 'x', type: 'echo', from: 'node1', to: 'node2' });
  },
});
