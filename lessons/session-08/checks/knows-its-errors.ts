import { expectRefused } from '../../shared/bad-requests.ts';
import { quiet, SUBJECT } from '../../shared/peer.ts';
import { step } from '../../shared/stages.ts';

export const check = step({
  id: 'knows-its-errors',
  promise: "A node refuses unknown paths, wrong methods, and bodies that aren't JSON",
  services: [SUBJECT],
  settings: quiet,
  async run(context) {
    await expectRefused(context, SUBJECT, ['GET', '/nothing-of-the-kind', undefined, 404, 'not_found']);
    await expectRefused(context, SUBJECT, ['GET', '/raft', undefined, 405, 'method_not_allowed']);
    await expectRefused(context, SUBJECT, ['POST', '/raft', '{"type":', 400, 'bad_json']);
  },
});
