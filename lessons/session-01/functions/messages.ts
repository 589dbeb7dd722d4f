/** Messages and refusals, for the functions of both the sender and the receiver. */

import * as fc from 'fast-check';
import { type Answer, create, data } from '../../shared/functions.ts';
import { json, refusalStatus } from '../../shared/inputs.ts';

/** Clocks and timers count in whole ms. */
export const GRAIN_MS = 2;

export const message = (id: string, type = 'echo') =>
  data('messaging/messages#Message', { id, type, from: 'node1', to: 'node2', data: id });

/** An example has an ordinary reply, unless the mistake needs an odd one. */
export const reply = fc.oneof(
  { withCrossShrink: true },
  fc.constant<unknown>('ok'),
  json,
  json,
  fc.constantFrom(null, false, true),
);

/** The error with which a node refuses a message. */
export const unknownType = create('shared/http-error#HttpError', 400, 'unknown_type', 'no');

export const refusal = refusalStatus.map(
  (status): Pick<Answer<'handle'>, 'throws' | 'after'> => ({
    throws: create('shared/http-error#HttpError', status, 'refused', 'no'),
    after: 1,
  }),
);
