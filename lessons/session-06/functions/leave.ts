import * as fc from 'fast-check';
import { afterSilence, groups } from '../../chat/connections.ts';
import type { FunctionDescription } from '../../shared/functions.ts';
import { withLongPause } from '../../shared/inputs.ts';
import type { Moves, MovesView } from './moves.ts';
import { moves, ofMoves, possible, testCaseOf } from './moves.ts';

export const leave: FunctionDescription<Moves, MovesView> = {
  id: 'leave',
  exercise: 'join-leave',
  file: 'chat/rooms',
  property: '`leave` removes a connection, and says whether the user has left the room',
  chapter: 'real-time/09-pub-sub.md#presence-is-an-opinion',
  testCases: withLongPause(
    afterSilence(
      fc
        .tuple(groups, moves('join', 'join', 'leave'))
        .map(([participants, moves]) => testCaseOf(participants, possible(moves))),
    ),
  ),
  ...ofMoves,
};
