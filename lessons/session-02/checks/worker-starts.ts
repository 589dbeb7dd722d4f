import { expectRefused } from '../../shared/bad-requests.ts';
import { step } from '../../shared/stages.ts';
import { calm } from '../settings.ts';

export const check = step({
  id: 'worker-starts',
  promise: 'The same program can start as a worker, which serves only /health',
  services: ['broker', 'worker1'],
  settings: calm,
  run: async (context) => void (await expectRefused(context, 'worker1', ['GET', '/stats', undefined, 404])),
});
