import * as fc from 'fast-check';
import type { FunctionDescription } from '../../../src/verify/functions/function-check.ts';
import { afterSilence, CAST, callsOf, casts, comparableResults, NAMES } from '../../chat/connections.ts';
import { int } from '../../shared/inputs.ts';
import { CROWD } from './clients.ts';
import { type Move, moves, possible, scenarioOf } from './moves.ts';

export const onClose: FunctionDescription = {
  id: 'onClose',
  exercise: 'on-close',
  file: 'chat/on-close',
  promise: '`onClose` leaves every room, and announces it where the user is gone',
  chapter: 'real-time/09-pub-sub.md#presence-is-an-opinion',
  scenarios: afterSilence(
    fc
      .tuple(casts, moves('join', 'join', 'join', 'onClose'), int(0, NAMES.length - 1))
      .map(([cast, moves, last]) => scenarioOf(cast, possible([...moves, ['onClose', last, 0]]))),
  ),
  largest: scenarioOf({ ...CAST, rooms: Object.keys(CROWD.windows) }, [
    ...Object.keys(CROWD.windows).map((_, room): Move => ['join', 0, room]),
    ['onClose', 0, 0],
  ]),
  view: (outcome, { calls }) => ({
    calls: comparableResults(outcome).map((result, index) => (calls[index]!.name === 'join' ? {} : result)),
    announced: callsOf(outcome, 'announce'),
  }),
};
