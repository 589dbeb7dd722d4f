/** Windows that join rooms and leave them. */

import * as fc from 'fast-check';
import type { Hint } from '../../../src/verify/authoring.ts';
import { connections, NAMES, type Participants, windowsOf } from '../../chat/connections.ts';
import type { CallsView } from '../../shared/functions.ts';
import {
  type Call,
  type CaseResults,
  create,
  type FunctionDescription,
  fake,
  given,
  resultOf,
  type TestCase,
} from '../../shared/functions.ts';
import { int, recordOf } from '../../shared/inputs.ts';
import type { Window } from '../../shared/solution.ts';
import type { Silence } from './clients.ts';
import { silenceOf, staysSilent } from './clients.ts';

/** A window joins a room or leaves it, or its connection ends. The window and the room are numbers in a cast. */
export type Move = readonly [name: 'join' | 'leave' | 'onClose', window: number, room: number];

/** Some windows join rooms and leave them again, in any order. */
export const moves = (...names: Move[0][]): fc.Arbitrary<Move[]> =>
  fc.array(fc.tuple(fc.constantFrom(...names), int(0, NAMES.length - 1), fc.constantFrom(0, 0, 0, 1, 2)), {
    minLength: 1,
    maxLength: 10,
  });

type MoveCall = (Call<'rooms', 'join' | 'leave'> | Call<'chat/on-close', 'onClose'>) & { window: Window };

/** A look at who is in which room. In a result, a connection has become its window's name. */
type Look = (Call<'rooms', 'membersOf' | 'roomIds'> | Call<Window, 'roomIds'>) & {
  /** What learners read as the name of its result. */
  label: Label;
};

type Label = `the members of ${string}` | `${Window | 'rooms'}.roomIds`;

export type Membership = Record<Label, string[]>;

export type MovesView = Membership & CallsView;

export interface Moves extends TestCase {
  calls: (MoveCall | Look | Silence)[];
  participants: Participants;
}

const membersOf = (room: string): Look => {
  const label: Label = `the members of ${JSON.stringify(room)}`;
  return { of: 'rooms', name: 'membersOf', args: [room], probe: true, label };
};

const roomIdsOf = (of: Window | 'rooms'): Look => ({
  of,
  name: 'roomIds',
  args: [],
  probe: true,
  label: `${of}.roomIds`,
});

/** The moves, and what's true after them. */
export function testCaseOf(participants: Participants, moves: readonly Move[]): Moves {
  const windows = windowsOf(participants);
  const calls = moves.map(([name, number, room]): MoveCall => {
    const window = windows[number]!;
    if (name !== 'onClose')
      return { of: 'rooms', name, args: [given(window), participants.rooms[room]!], window };
    return { of: 'chat/on-close', name, args: [given(window), given('rooms'), fake('announce')], window };
  });
  const looks = [
    ...participants.rooms.map(membersOf),
    // Asking for a room's members doesn't create the room.
    ...['rooms' as const, ...windows].map(roomIdsOf),
    ...windows.slice(0, NAMES.length).map(silenceOf),
  ];
  return {
    participants,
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

const looksIn = ({ calls }: Moves) => calls.filter((call) => 'label' in call);
const movesIn = ({ calls }: Moves) => calls.filter((call) => 'window' in call);

/** Who is in which room in the end, in any order. */
export function membership(results: CaseResults, testCase: Moves): Membership {
  return recordOf(looksIn(testCase).map((look) => [look.label, results.of(look).returned!.toSorted()]));
}

function hintForMove(
  { of, name }: Moves['calls'][number],
  shouldReturn: unknown,
  returned: unknown,
): Hint | undefined {
  if (name === 'membersOf') return '#wrong-members';
  if (name === 'roomIds') return of === 'rooms' ? '#wrong-rooms' : '#connection-forgets';
  if (returned !== !shouldReturn) return undefined;
  if (name === 'join') return shouldReturn ? '#new-user' : '#known-user';
  return shouldReturn ? '#last-window' : '#other-window';
}

/** How moves are judged and told. A wrong result usually comes from wrong members, so those are compared first. */
export const ofMoves: Pick<FunctionDescription<Moves, MovesView>, 'rules' | 'view' | 'hintFor' | 'facts'> = {
  rules: { 'is no sign of life': staysSilent },
  view: (results, testCase) => ({
    ...membership(results, testCase),
    calls: movesIn(testCase).map((move) => resultOf(results.of(move))),
  }),
  hintFor: (yours, ours, testCase, { part, call }) => {
    const wrong = call ?? looksIn(testCase).find(({ label }) => label === part)!;
    return hintForMove(wrong, ours.of(wrong).returned, yours.of(wrong).returned);
  },
  facts: (testCase) => {
    const windows = [...new Set(movesIn(testCase).map(({ window }) => window))];
    const users = windows.map((name) => [
      `${name}.userId`,
      JSON.stringify(testCase.participants.windows[name]),
    ]);
    return Object.fromEntries(users.length > NAMES.length ? [] : users);
  },
};
