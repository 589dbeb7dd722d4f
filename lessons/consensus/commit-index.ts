import { type CheckContext, type Hints, responseOf, withHints } from '../../src/verify/authoring.ts';
import type { RaftPeer } from './peer.ts';

const TOO_HIGH: Hints = [
  "That's too high. How far is the follower's log known to match?",
  "Only a message that's accepted raises commitIndex, and no higher than leaderCommit or its own last entry. The end of the follower's log doesn't matter, because it may be wrong there.",
];

const TOO_LOW: Hints = [
  "That's too low. Which matching entries has the leader committed?",
  "Every message that's accepted, even a heartbeat, can raise commitIndex: to leaderCommit, or to prevLogIndex plus the number of entries if that's lower.",
];

const WENT_DOWN: Hints = [
  "It went down. Can a message take back what's already committed?",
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
    context.expectEqual(commitIndex, expected, `the commitIndex of node1 ${when}`, {
      shownBy: [responseOf(context.lastRequest('node1', 'GET /status'), `commitIndex=${commitIndex}`)],
    }),
  );
}
