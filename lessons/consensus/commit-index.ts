import { type CheckContext, type Hints, withHints } from '../../src/verify/authoring.ts';
import type { RaftPeer } from './peer.ts';

const TOO_HIGH: Hints = [
  "The follower has committed too much. Up to which entry has a message proved that its log matches the leader's?",
  "Only a message that's accepted raises commitIndex, and no higher than leaderCommit or its own last entry. The end of the follower's log doesn't matter, because it may be wrong there.",
];

const TOO_LOW: Hints = [
  'The follower has committed too little. What has the leader committed, and up to where do their logs match?',
  "Every message that's accepted, even a heartbeat, can raise commitIndex: to leaderCommit, or to prevLogIndex plus the number of entries if that's lower.",
];

const WENT_DOWN: Hints = [
  "The follower's commitIndex went down. Can a message take back what's already committed?",
  "Even with a higher leaderCommit, a message can end before commitIndex. Work out the new value first, and use it only if it's higher.",
];

/**
 * Expects a follower's commitIndex after a message, with hints that say in which way it's wrong.
 *
 * @param before its commitIndex before that message
 */
export async function expectCommitIndex(
  context: CheckContext,
  peer: RaftPeer,
  { before, expected }: { before: number; expected: number },
  when: string,
): Promise<void> {
  const { commitIndex } = await peer.status();
  const ifLower = commitIndex < before ? WENT_DOWN : TOO_LOW;
  await withHints(commitIndex > expected ? TOO_HIGH : ifLower, () =>
    context.expectEqual(commitIndex, expected, `the commitIndex of node1 ${when}`),
  );
}
