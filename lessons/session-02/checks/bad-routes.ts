import { expectRoutes } from '../../shared/bad-requests.ts';
import { step } from '../../shared/stages.ts';
import { calm } from '../settings.ts';

export const check = step({
  id: 'bad-routes',
  promise: 'The broker refuses unknown paths and methods',
  services: ['broker'],
  settings: calm,
  run: (context) => expectRoutes(context, 'broker', '/stats'),
});
