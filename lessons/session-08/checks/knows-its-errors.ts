import { expectRefused } from '../../shared/bad-requests.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { stageCheck } from '../../shared/stages.ts';

export const check = stageCheck({
  id: 'knows-its-errors',
  property: "A node refuses unknown paths, wrong methods, and bodies that aren't JSON",
  services: [NODE_UNDER_TEST],
  settings: noElections,
  async run(context) {
    await expectRefused(context, NODE_UNDER_TEST, [
      'GET',
      '/nothing-of-the-kind',
      undefined,
      404,
      'not_found',
    ]);
    await expectRefused(context, NODE_UNDER_TEST, ['GET', '/raft', undefined, 405, 'method_not_allowed']);
    await expectRefused(context, NODE_UNDER_TEST, ['POST', '/raft', '{"type":', 400, 'bad_json']);
  },
});
