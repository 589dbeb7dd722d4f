import { expectRefused } from '../../shared/bad-requests.ts';
import { stageCheck } from '../../shared/stages.ts';
import { longTimeouts } from '../settings.ts';

export const check = stageCheck({
  id: 'worker-starts',
  property: 'The same program can start as a worker, which serves only /health',
  services: ['broker', 'worker1'],
  settings: longTimeouts,
  run: async (context) => void (await expectRefused(context, 'worker1', ['GET', '/stats', undefined, 404])),
});
