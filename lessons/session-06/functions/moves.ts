/** Windows that join rooms and leave them. */

import * as fc from 'fast-check';
import type { HintFor } from '../../../src/verify/functions/function-check.ts';
import { type Call, create, fake, given, type Scenario } from '../../../src/verify/functions/scenario.ts';
import { type Cast, connections, looks, NAMES } from '../../chat/connections.ts';
import { int } from '../../shared/inputs.ts';

/** A window joins a room or leaves it, or its connection ends. The window and the room are numbers in a cast. */
export type Move = readonly [name: 'join' | 'leave' | 'onClose', window: number, room: number];

/** Some windows join rooms and leave them again, in any order. */
export const moves = (...names: Move[0][]): fc.Arbitrary<Move[]> =>
  fc.array(fc.tuple(fc.constantFrom(...names), int(0, NAMES.length - 1), fc.constantFrom(0, 0, 0, 1, 2)), {
    minLength: 1,
    maxLength: 10,
  });

/** The moves, and what's true after them. */
export function scenarioOf(cast: Cast, moves: readonly Move[]): Scenario {
  const windows = Object.keys(cast.windows);
  const calls = moves.map(([name, window, room]): Call => {
    const connection = given(windows[window]!);
    if (name !== 'onClose') return { of: 'rooms', name, args: [connection, cast.rooms[room]] };
    return { of: 'chat/on-close', name, args: [connection, given('rooms'), fake('announce')] };
  });
  return {
    given: { ...connections(cast), rooms: create('chat/rooms#Rooms') },
    calls: [...calls, ...looks(cast)],
  };
}

/** Leaves out what can't happen: leaving a room without being in it, and anything after the connection has ended. */
export function possible(moves: readonly Move[]): Move[] {
  const ended = new Set<number>();
  const joined = new Set<string>();
  return moves.filter(([name, window, room]) => {
    const place = `${window} ${room}`;
    if (ended.has(window) || (name === 'leave' && !joined.has(place))) return false;
    if (name === 'join') joined.add(place);
    if (name === 'leave') joined.delete(place);
    if (name === 'onClose') ended.add(window);
    return true;
  });
}

/** Help with the first thing that's wrong after some moves. If it's what `join` or `leave` returns, there's none. */
export const hintForLook: HintFor = (_seen, _expected, { calls }, [, index]) => {
  const look = calls[Number(index)];
  if (look?.name === 'membersOf') return '#wrong-members';
  if (look?.name === 'silentMs') return '#silence-reset';
  if (look?.name !== 'roomIds') return undefined;
  return look.of === 'rooms' ? '#wrong-rooms' : '#connection-forgets';
};
