import * as fc from 'fast-check';
import { type CallOf, data, type FunctionDescription } from '../../shared/functions.ts';
import { RING_RECORDS } from '../../shared/records.ts';
import { DISK_MS, isBefore } from '../../store/scenes.ts';
import type { Coordinating } from './coordinator.ts';
import { changeRing, coordinating, coordinator } from './coordinator.ts';
import { ENTRY } from './inputs.ts';

const UNSYNCED = 'not on disk yet';
const storeUnsynced: CallOf<'replica', 'store'> = {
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

type Read = CallOf<'coordinator', 'read'>;

const usualRead: Read = { of: 'coordinator', name: 'read', args: ['x'] };

/** It's fine to wait for the disk and then return the write. */
const readWhileUnsynced: Read = {
  ...usualRead,
  rule: ({ returned: entry, at }) =>
    entry?.value === UNSYNCED &&
    isBefore(at!, DISK_MS) && {
      expected: "read shouldn't return a write that isn't on disk yet, because a crash can still undo it",
      seen: 'does',
      hint: '#unsynced-read',
    },
};

interface Reading extends Coordinating {
  ring: 'stable' | 'changing';
}

export const read: FunctionDescription<Reading> = {
  ...coordinating,
  id: 'read',
  property: '`read` returns the best entry it gets, once enough owners have responded',
  records: RING_RECORDS,
  testCases: fc
    .tuple(coordinator('read'), fc.constantFrom('stable', 'stable', 'changing', 'changing', 'unsynced'))
    .map(([node, state]): Reading => {
      if (state === 'stable') return { ...node, ring: 'stable', calls: [usualRead] };
      if (state === 'changing')
        return { ...node, ring: 'changing', calls: [changeRing(node.owners), usualRead] };
      return { ...node, ring: 'stable', calls: [storeUnsynced, readWhileUnsynced], rulesOnly: true };
    }),
  hintFor: (yours, ours, { ring }) => {
    const hasThrown = yours.of(usualRead).threw !== undefined;
    if (ours.of(usualRead).threw) return hasThrown ? undefined : '#too-few-respond';
    if (!hasThrown) return '#not-the-best';
    return ring === 'changing' ? '#read-writes' : '#enough-respond';
  },
};
