import { functions as writing } from '../../session-04/functions/order.ts';
import { eventual } from './eventual.ts';
import { isAcknowledged } from './is-acknowledged.ts';
import { session } from './session.ts';
import { strong } from './strong.ts';

/** This session's functions, and then those of session 4 again. */
export const functions = [isAcknowledged, eventual, session, strong, ...writing];
