import { expectRoutes } from '../../shared/bad-requests.ts';
import { stageCheck } from '../../shared/stages.ts';
import { longTimeouts } from '../settings.ts';

export const check = stageCheck({
  id: 'bad-routes',
  property: 'The broker refuses unknown paths and methods',
  services: ['broker'],
  settings: longTimeouts,
  run: (context) => expectRoutes(context, 'broker', '/stats'),
});
