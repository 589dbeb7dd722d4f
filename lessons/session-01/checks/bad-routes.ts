import { expectRoutes } from '../../shared/bad-requests.ts';
import { stageCheck } from '../../shared/stages.ts';
import { shortTimeouts } from '../settings.ts';

export const check = stageCheck({
  id: 'bad-routes',
  property: 'A node refuses unknown paths and methods',
  services: ['node2'],
  settings: shortTimeouts,
  run: (context) => expectRoutes(context, 'node2', '/inbox'),
});
