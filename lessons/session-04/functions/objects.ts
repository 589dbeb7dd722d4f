/** The parts of a node of the replicated store, for test cases. Session 5 uses them, too. */

import type { ReplicationLogEntry } from '../../../solutions/store/replicated/entry.ts';
import type { Leadership } from '../../../solutions/store/replicated/leadership.ts';
import type { Send } from '../../../solutions/store/replicated/rpc.ts';
import type { Fake } from '../../shared/functions.ts';
import { type Answer, create, data, dummy, fake, given, overlay } from '../../shared/functions.ts';
import { config, storage } from '../../shared/objects.ts';
import type { Fakes, Given } from '../../shared/solution.ts';
import { DISK_MS } from '../../store/scenes.ts';

/** Given objects: a log with these entries, and its disk. @param write how each write to that disk ends */
export const withLog = (
  entries: ReplicationLogEntry[],
  write: Answer<'sync'> = { after: DISK_MS },
): Partial<Given> => ({
  storage: storage(write),
  journal: create('store/replicated/journal#Journal', given('storage')),
  log: create('store/replicated/replication-log#ReplicationLog', given('journal'), entries),
});

/** Given objects: those of `withLog`, the keys that the log is applied to, and the other nodes. */
export const withKeys = (entries: ReplicationLogEntry[]): Partial<Given> => ({
  ...withLog(entries),
  keyValues: create('store/replicated/key-values#KeyValues', given('log'), given('journal')),
  peers: peers(dummy('the network')),
});

export const peers = (send: Send) => create('store/replicated/rpc#Peers', config, send, fake('seeTerm'));

/** The state of node1. It needs `withLog`. */
export function nodeState(term: number, votedFor: string | null) {
  const remembered = data('store/replicated/journal#Remembered', {
    entries: [],
    term,
    votedFor,
    commitIndex: 0,
  });
  return create('store/replicated/node-state#NodeState', 'node1', given('journal'), remembered);
}

/** Each fake has the name of the method that it replaces. */
export type LeadershipFakes = { [Name in keyof Leadership & keyof Fakes]?: Fake<Name> };

/**
 * A leadership of node1. It needs `withKeys`.
 * @param fakes for the methods that wait for other nodes. A method of the learner's own that waits for them needs the
 * network or a time limit. Both are dummies, so its result isn't held against them.
 */
export function leadership(term: number, fakes: LeadershipFakes): Leadership {
  const parts = [given('log'), given('keyValues'), given('peers')] as const;
  return overlay(
    create(
      'store/replicated/leadership#Leadership',
      'node1',
      term,
      ...parts,
      dummy('the settings of Leadership'),
      fake('loseMajority'),
    ),
    fakes,
  );
}
