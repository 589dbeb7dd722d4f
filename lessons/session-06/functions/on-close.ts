import * as fc from 'fast-check';
import { afterSilence, groups, NAMES, PARTICIPANTS, windowsOf } from '../../chat/connections.ts';
import type { CaseResults, FunctionDescription } from '../../shared/functions.ts';
import { int } from '../../shared/inputs.ts';
import { CROWD } from './clients.ts';
import type { Membership, Moves } from './moves.ts';
import { type Move, membership, moves, ofMoves, possible, testCaseOf } from './moves.ts';

/** In any order, and without any extra arguments that callbacks get. */
const announced = (results: CaseResults) =>
  results
    .callsOf('announce')
    .map(({ args: [userId, roomId] }) => `${userId} in ${roomId}`)
    .sort();

const ANNOUNCED = 'the users that it announces';

export const onClose: FunctionDescription<Moves, Membership & { [ANNOUNCED]: string[] }> = {
  id: 'onClose',
  exercise: 'on-close',
  file: 'chat/on-close',
  property: '`onClose` leaves every room, and announces it where the user is gone',
  chapter: 'real-time/09-pub-sub.md#presence-is-an-opinion',
  testCases: afterSilence(
    fc
      .tuple(groups, moves('join', 'join', 'join', 'onClose'), int(0, NAMES.length - 1))
      .map(([participants, moves, last]) =>
        testCaseOf(participants, possible([...moves, ['onClose', last, 0]])),
      ),
  ),
  largest: testCaseOf({ ...PARTICIPANTS, rooms: windowsOf(CROWD) }, [
    ...windowsOf(CROWD).map((_, room): Move => ['join', 0, room]),
    ['onClose', 0, 0],
  ]),
  ...ofMoves,
  view: (results, testCase) => ({ ...membership(results, testCase), [ANNOUNCED]: announced(results) }),
  hintFor: (_yours, _ours, _testCase, { part }) => (part === ANNOUNCED ? '#who-is-gone' : '#rooms-not-left'),
};
