import * as fc from 'fast-check';
import type { FunctionDescription } from '../../../src/verify/functions/function-check.ts';
import type { Scenario } from '../../../src/verify/functions/scenario.ts';
import { afterSilence, casts, comparableResults } from '../../chat/connections.ts';
import { marked } from '../../shared/inputs.ts';
import { CROWD } from './clients.ts';
import { hintForLook, type Move, moves, scenarioOf } from './moves.ts';

/** A crowd in one room, and then users and rooms that look the same once they're joined by a mark. */
const manyJoins = ((): Scenario => {
  const windows = marked.map(([user], n): [string, string] => [`window${n + 1}`, user]);
  const rooms = [...new Set(marked.map(([, room]) => room))];
  const crowd = Object.keys(CROWD.windows);
  return scenarioOf(
    { windows: { ...CROWD.windows, ...Object.fromEntries(windows) }, rooms: ['r1', ...rooms] },
    [
      ...crowd.map((_, window): Move => ['join', window, 0]),
      ...marked.map(([, room], n): Move => ['join', crowd.length + n, 1 + rooms.indexOf(room)]),
    ],
  );
})();

export const join: FunctionDescription = {
  id: 'join',
  exercise: 'join-leave',
  file: 'chat/rooms',
  promise: '`join` adds a connection, and says whether the user is new in the room',
  chapter: 'real-time/09-pub-sub.md#who-is-in-the-room',
  scenarios: afterSilence(fc.tuple(casts, moves('join')).map(([cast, moves]) => scenarioOf(cast, moves))),
  largest: manyJoins,
  view: (outcome) => ({ calls: comparableResults(outcome) }),
  hintFor: hintForLook,
};
