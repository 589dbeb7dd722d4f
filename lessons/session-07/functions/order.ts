import { functions as rooms } from '../../session-06/functions/order.ts';
import { accept } from './accept.ts';
import { catchUp } from './catch-up.ts';
import { onPing } from './on-ping.ts';
import { sequence } from './sequence.ts';

/** This session's functions, and then those of session 6 again. `onPing` has more to deal with now. */
export const functions = [
  sequence,
  catchUp,
  accept,
  ...rooms.map((each) => (each.id === onPing.id ? onPing : each)),
];
