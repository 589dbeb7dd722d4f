import * as fc from 'fast-check';
import { data, type FunctionDescription, resultsOf } from '../../../src/verify/authoring.ts';
import { RING_RECORDS } from '../../shared/records.ts';
import { DISK_MS, isBefore } from '../../store/scenes.ts';
import { changeRing, coordinating, coordinator } from './coordinator.ts';
import { ENTRY } from './inputs.ts';

const UNSYNCED = 'not on disk yet';
const storeUnsynced = {
  of: 'replica',
  name: 'store',
  description: `node1 gets the value "${UNSYNCED}", and begins to write it to disk`,
  args: [
    data(ENTRY, {
      key: 'x',
      value: UNSYNCED,
      deleted: false,
      version: 1_000,
      timestamp: 10_000,
      writer: 'node1',
      seen: { node1: 1_000 },
    }),
  ],
};

export const read: FunctionDescription = {
  ...coordinating,
  id: 'read',
  property: '`read` returns the best entry it gets, once enough owners have responded',
  records: RING_RECORDS,
  testCases: fc
    .tuple(
      coordinator,
      fc.constantFrom(null, null, changeRing, changeRing, () => storeUnsynced),
    )
    .map(([given, before]) => ({
      given,
      calls: [...(before ? [before(given)] : []), { of: 'coordinator', name: 'read', args: ['x'] }],
    })),
  rules: {
    'returns only what is on disk': ({ calls }, testCase) => {
      if (testCase.calls[0] !== storeUnsynced) return undefined;
      const { returned, at } = calls[1]!;
      // It's fine to wait for the disk and then return it.
      if (returned?.value !== UNSYNCED || !isBefore(at!, DISK_MS)) return undefined;
      return {
        expected: "read shouldn't return a write that isn't on disk yet, because a crash can still undo it",
        seen: 'does',
        hint: '#unsynced-read',
      };
    },
  },
  hintFor: (seen, expected, { calls }) => {
    if (expected.calls.at(-1)!.threw) return seen.calls.at(-1)!.threw ? undefined : '#too-few-respond';
    if (!seen.calls.at(-1)!.threw) return '#not-the-best';
    return calls[0]!.name === 'prepare' ? '#read-writes' : '#enough-respond';
  },
  view: (outcome, { calls }) => (calls[0] === storeUnsynced ? {} : { calls: resultsOf(outcome) }),
};
