/** Many clients, and clients that read slowly. */

import * as fc from 'fast-check';
import type { Answer } from '../../../src/verify/functions/scenario.ts';
import { crowdOf, NAMES } from '../../chat/connections.ts';
import { int } from '../../shared/inputs.ts';

/** More members than code that limits them would expect. */
export const CROWD = crowdOf(1_100);

/** How many bytes may be waiting for a client. */
export const LIMIT = 100;

/** For each window, the same amount is always waiting. */
export const always = (waiting: readonly number[]): Answer[][] => waiting.map((returns) => [{ returns }]);

/** One value for each window. */
export const forEach = <T>(value: fc.Arbitrary<T>) =>
  fc.array(value, { minLength: NAMES.length, maxLength: NAMES.length });

/** Nothing, almost as much as the limit, exactly that, and more. */
export const amounts = forEach(fc.oneof(int(LIMIT - 2, LIMIT + 2), fc.constant(0)));
