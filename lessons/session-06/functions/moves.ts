/** Windows that join rooms and leave them. */

import * as fc from 'fast-check';
import {
  type Call,
  type CallResults,
  create,
  type FunctionDescription,
  fake,
  given,
  type Hint,
  resultsOf,
  type TestCase,
} from '../../../src/verify/authoring.ts';
import {
  connections,
  type GivenConnection,
  NAMES,
  type Participants,
  windowIn,
} from '../../chat/connections.ts';
import { int } from '../../shared/inputs.ts';
import { silenceOf, staysSilent } from './clients.ts';

/** A window joins a room or leaves it, or its connection ends. The window and the room are numbers in a cast. */
export type Move = readonly [name: 'join' | 'leave' | 'onClose', window: number, room: number];

/** Some windows join rooms and leave them again, in any order. */
export const moves = (...names: Move[0][]): fc.Arbitrary<Move[]> =>
  fc.array(fc.tuple(fc.constantFrom(...names), int(0, NAMES.length - 1), fc.constantFrom(0, 0, 0, 1, 2)), {
    minLength: 1,
    maxLength: 10,
  });

/** The moves, and what's true after them. */
export function testCaseOf(participants: Participants, moves: readonly Move[]): TestCase {
  const windows = Object.keys(participants.windows);
  const calls = moves.map(([name, window, room]): Call => {
    const connection = given(windows[window]!);
    if (name !== 'onClose') return { of: 'rooms', name, args: [connection, participants.rooms[room]] };
    return { of: 'chat/on-close', name, args: [connection, given('rooms'), fake('announce')] };
  });
  const looks = [
    ...participants.rooms.map(
      (room): Call => ({ of: 'rooms', name: 'membersOf', args: [room], probe: true }),
    ),
    // Asking for a room's members doesn't create the room.
    ...['rooms', ...windows].map((of): Call => ({ of, name: 'roomIds', args: [], probe: true })),
    ...windows.slice(0, NAMES.length).map(silenceOf),
  ];
  return {
    given: { ...connections(participants), rooms: create('chat/rooms#Rooms') },
    calls: [...calls, ...looks],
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

/** What learners read as the name of a look's result. */
const labelOf = ({ of, name, args }: Call) =>
  name === 'membersOf' ? `the members of ${JSON.stringify(args[0])}` : `${of}.${name}`;

/** Who is in which room in the end, in any order. */
export function membership({ calls }: CallResults, testCase: TestCase): Record<string, unknown> {
  const looks = testCase.calls.flatMap((call, index) =>
    call.probe && call.name !== 'silentMs' ? [[labelOf(call), calls[index]!.returned.toSorted()]] : [],
  );
  return Object.fromEntries(looks);
}

function hintForMove({ of, name }: Call, shouldReturn: unknown, returned: unknown): Hint | undefined {
  if (name === 'membersOf') return '#wrong-members';
  if (name === 'roomIds') return of === 'rooms' ? '#wrong-rooms' : '#connection-forgets';
  if (returned !== !shouldReturn) return undefined;
  if (name === 'join') return shouldReturn ? '#new-user' : '#known-user';
  return shouldReturn ? '#last-window' : '#other-window';
}

/** How moves are judged and told. A wrong result usually comes from wrong members, so those are compared first. */
export const ofMoves: Pick<FunctionDescription, 'rules' | 'view' | 'hintFor' | 'facts'> = {
  rules: { 'is no sign of life': staysSilent },
  view: (outcome, testCase) => ({
    ...membership(outcome, testCase),
    calls: resultsOf(outcome).filter((_, index) => !testCase.calls[index]!.probe),
  }),
  hintFor: (seen, expected, { calls }, [place, index]) => {
    const at = place === 'calls' ? Number(index) : calls.findIndex((call) => labelOf(call) === place);
    return hintForMove(calls[at]!, expected.calls[at]!.returned, seen.calls[at]!.returned);
  },
  facts: ({ given, calls }) => {
    const windows = [...new Set(calls.filter(({ probe }) => !probe).map(({ args }) => windowIn(args[0])))];
    const users = windows.map((name) => [
      `${name}.userId`,
      JSON.stringify((given![name] as GivenConnection).args[0]),
    ]);
    return Object.fromEntries(users.length > NAMES.length ? [] : users);
  },
};
