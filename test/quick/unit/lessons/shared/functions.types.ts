/** `tsc -p .` checks this file, and nothing runs it. Each marked line has one typo, which has to be a type error. */

import { type RaftCase, raftCall, raftView, stepOf } from '../../../../../lessons/consensus/raft-nodes.ts';
import {
  type Call,
  type CallOf,
  type CaseResults,
  create,
  data,
  type FunctionDescription,
  fake,
  given,
  type HintFor,
  hasThrown,
  like,
  method,
  overlay,
  spy,
} from '../../../../../lessons/shared/functions.ts';
import type { RaftNode } from '../../../../../solutions/consensus/state.ts';

declare const yours: CaseResults;
declare const lease: CallOf<'broker', 'lease'>;
declare const node: RaftNode;
declare const voting: RaftCase<'onRequestVote'>;

export const calls: Call[] = [
  { of: 'rooms', name: 'join', args: [given('bob1'), 'r1'] },
  // @ts-expect-error an object
  { of: 'room', name: 'join', args: [given('bob1'), 'r1'] },
  // @ts-expect-error a method
  { of: 'rooms', name: 'jion', args: [given('bob1'), 'r1'] },
  // @ts-expect-error swapped arguments
  { of: 'rooms', name: 'join', args: ['r1', given('bob1')] },
  // @ts-expect-error a missing argument
  { of: 'rooms', name: 'join', args: [given('bob1')] },
  // @ts-expect-error an extra argument
  { of: 'chat/heartbeat', name: 'onPing', args: [given('bob1'), 5] },
  // @ts-expect-error another object
  { of: 'chat/heartbeat', name: 'onPing', args: [given('rooms')] },
];

export const values = [
  // @ts-expect-error a class
  create('chat/rooms#Room'),
  // @ts-expect-error another fake
  create('messaging/inbox#Inbox', fake('wallClock')),
  // @ts-expect-error a record's class
  data('store/partitioned/ring#Piont', { hash: 1, node: 'node1' }),
  // @ts-expect-error a record's field
  data('store/partitioned/ring#Point', { hash: 1, name: 'node1' }),
  // @ts-expect-error an object's field
  overlay(node, { curentTerm: 1 }),
  // @ts-expect-error a given object
  given('jornal'),
  // @ts-expect-error a fake
  fake('giveUpp'),
  // @ts-expect-error a fake's result
  fake('isReady', { returns: 1 }),
  // @ts-expect-error a method
  method('broker', 'expire'),
  // @ts-expect-error a spy's method
  spy('keyValues', 'applied', 'reach'),
  // @ts-expect-error a path in a sample
  like(['built', 'result', 0], {}),
  // @ts-expect-error a function in another file
  raftCall('reads', 'becomeFollower', node, 1),
  // @ts-expect-error a missing input
  raftCall('election', 'becomeFollower', node),
];

export const results = [
  // @ts-expect-error a result's field
  yours.of(lease).returned?.leaseID,
  // @ts-expect-error an error's field
  yours.of(lease).threw?.stauts,
  // @ts-expect-error an error's code
  yours.of(lease).threw?.code === 'lease_lots',
  // @ts-expect-error an error's class
  hasThrown(yours.of(lease), 'HTTPError'),
  // @ts-expect-error a fake
  yours.callsOf('snyc'),
  // @ts-expect-error a field of a fake's argument
  yours.callsOf('handle')[0]?.args[0].ID,
  // @ts-expect-error a field of Raft's result
  stepOf(yours.of(voting.call)).returned.granted,
  // @ts-expect-error a field of Raft's view
  raftView(yours, voting).effects.resetTimer,
];

export const hints: HintFor[] = [
  // @ts-expect-error a view's key
  (_yours, _ours, _testCase, { part }) => (part === 'cals' ? '#hint' : undefined),
  // @ts-expect-error a field
  (_yours, _ours, _testCase, { field }) => (field === 'persits' ? '#hint' : undefined),
];

declare const rest: Omit<FunctionDescription, 'id' | 'file'>;

export const descriptions: FunctionDescription[] = [
  { ...rest, id: 'join', file: 'chat/rooms' },
  // @ts-expect-error a function in another file
  { ...rest, id: 'join', file: 'chat/publish' },
  // @ts-expect-error a fake
  { ...rest, id: 'join', file: 'chat/rooms', untold: ['apend'] },
];
