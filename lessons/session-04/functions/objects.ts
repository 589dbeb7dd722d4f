/** The parts of a node of the replicated store, for test cases. Session 5 uses them, too. */

import {
  type Answer,
  create,
  data,
  dummy,
  fake,
  given,
  overlay,
  type Special,
} from '../../../src/verify/authoring.ts';
import { config, storage } from '../../shared/objects.ts';
import { DISK_MS } from '../../store/scenes.ts';

/** Given objects: a log with these entries, and its disk. @param write how each write to that disk ends */
export const withLog = (entries: unknown[], write: Answer = { after: DISK_MS }) => ({
  storage: storage(write),
  journal: create('store/replicated/journal#Journal', given('storage')),
  log: create('store/replicated/replication-log#ReplicationLog', given('journal'), entries),
});

/** Given objects: those of `withLog`, the keys that the log is applied to, and the other nodes. */
export const withKeys = (entries: unknown[]) => ({
  ...withLog(entries),
  keyValues: create('store/replicated/key-values#KeyValues', given('log'), given('journal')),
  peers: peers(dummy('the network')),
});

export const peers = (send: Special) => create('store/replicated/rpc#Peers', config, send, fake('seeTerm'));

/** The state of node1. It needs `withLog`. */
export function nodeState(term: number, votedFor: string | null): Special {
  const remembered = data('store/replicated/journal#Remembered', {
    entries: [],
    term,
    votedFor,
    commitIndex: 0,
  });
  return create('store/replicated/node-state#NodeState', 'node1', given('journal'), remembered);
}

/**
 * A leadership of node1. It needs `withKeys`.
 * @param fakes for the methods that wait for other nodes. A method of the learner's own that waits for them needs the
 * network or a time limit. Both are dummies, so its result isn't held against them.
 */
export function leadership<T extends object>(term: number, fakes: T): T {
  const parts = [given('log'), given('keyValues'), given('peers'), dummy('the settings of Leadership')];
  return overlay(
    create('store/replicated/leadership#Leadership', 'node1', term, ...parts, fake('loseMajority')),
    fakes,
  );
}
