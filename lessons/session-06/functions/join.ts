import * as fc from 'fast-check';
import { afterSilence, groups, windowsOf } from '../../chat/connections.ts';
import type { FunctionDescription } from '../../shared/functions.ts';
import { marked, mostly, withLongPause } from '../../shared/inputs.ts';
import { CROWD } from './clients.ts';
import type { Moves, MovesView } from './moves.ts';
import { moves, ofMoves, testCaseOf } from './moves.ts';

/** Users and rooms that look the same once they're joined by a mark. */
const lookalikes = fc.subarray(marked, { minLength: 1 }).map((pairs) => {
  const windows = Object.fromEntries(pairs.map(([user], n) => [`window${n + 1}`, user]));
  const rooms = [...new Set(pairs.map(([, room]) => room))];
  return testCaseOf(
    { windows, rooms },
    pairs.map(([, room], n) => ['join', n, rooms.indexOf(room)]),
  );
});

const usual = afterSilence(
  fc.tuple(groups, moves('join')).map(([participants, moves]) => testCaseOf(participants, moves)),
);

export const join: FunctionDescription<Moves, MovesView> = {
  id: 'join',
  exercise: 'join-leave',
  file: 'chat/rooms',
  property: '`join` adds a connection, and says whether the user is new in the room',
  chapter: 'real-time/09-pub-sub.md#who-is-in-the-room',
  testCases: mostly(withLongPause(usual), lookalikes),
  largest: testCaseOf(
    CROWD,
    windowsOf(CROWD).map((_, window) => ['join', window, 0]),
  ),
  ...ofMoves,
};
