/** Nodes with reads that are waiting. */

import * as fc from 'fast-check';
import type { RaftNode } from '../../../solutions/consensus/state.ts';
import type { RaftCase } from '../../consensus/raft-nodes.ts';
import {
  afterCommitting,
  largeNode,
  noEffects,
  pendingRead,
  raftNode,
  startingWith,
} from '../../consensus/raft-nodes.ts';
import { like, sample } from '../../shared/functions.ts';
import { int, recordOf } from '../../shared/inputs.ts';

export const READS = 'consensus/reads';

/** Any further reads of a node are modeled on the last of these, because each sample needs a node of its own. */
const MAX_SAMPLES = 3;

/** Gives each waiting read the fields that the learner's `linearizableRead` would have added to it. */
export function withOwnReads<Case extends RaftCase>(testCase: Case): Case {
  const { node } = testCase;
  const samples = node.reads.slice(0, MAX_SAMPLES).map(({ id, readIndex, round }, n) => {
    const leader: RaftNode = {
      ...node,
      state: 'leader',
      leader: node.id,
      commitIndex: readIndex,
      round: round - 1,
      reads: [],
    };
    return [`read${n}`, sample(`${READS}#linearizableRead`, leader, id, noEffects)] as const;
  });
  const reads = node.reads.map((read, n) =>
    like([`read${Math.min(n, MAX_SAMPLES - 1)}`, 'args', 0, 'reads', 0], read),
  );
  return { ...startingWith(testCase, { node: { ...node, reads } }), given: recordOf(samples) };
}

/** A node with reads that wait for different rounds. Each one began after the one before. */
export const reading = fc
  .record({
    node: raftNode('leader', 'leader', 'leader', 'follower').map(afterCommitting),
    rounds: fc.uniqueArray(int(1, 11), { maxLength: 3 }),
    // How many entries have been committed since the last read began, and since the one before.
    since: fc.tuple(int(0, 2), int(0, 2), int(0, 2)),
    laterRounds: fc.constantFrom(0, 0, 100),
  })
  .map(({ node, rounds, since, laterRounds }): RaftNode => {
    const possible = rounds.filter((round) => round <= node.round).sort((a, b) => a - b);
    let readIndex = node.commitIndex;
    const reads = possible.toReversed().map((round, index) => {
      readIndex -= since[index]!;
      return pendingRead(possible.length - index, Math.max(node.firstIndexOfTerm, readIndex), round);
    });
    return { ...node, reads: reads.toReversed(), round: node.round + laterRounds };
  });

/** A leader with so many waiting reads that a node that saves memory would drop some. */
export const busy = largeNode('leader', 0);
export const busyReader: RaftNode = {
  ...busy,
  round: 1,
  reads: Array.from({ length: 1_100 }, (_, index) => pendingRead(index + 10, 1, 1)),
};
