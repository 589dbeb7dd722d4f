import { expectObjectsOnly, expectRefused, expectTooLarge } from '../../shared/bad-requests.ts';
import { step } from '../../shared/stages.ts';
import { calm } from '../settings.ts';

export const check = step({
  id: 'bad-bodies',
  promise: "The broker refuses a body that's too large, or isn't a JSON object",
  services: ['broker'],
  settings: calm,
  async run(trial) {
    await expectObjectsOnly(trial, 'broker', ['/task', '/lease']);
    await expectRefused(trial, 'broker', [
      'POST',
      '/task',
      Buffer.from('{"data":"\xff"}', 'latin1'),
      400,
      'bad_json',
    ]);
    await expectTooLarge(trial, 'broker', '/task');
  },
});
