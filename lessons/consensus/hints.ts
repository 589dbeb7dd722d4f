/** Hints for failures that several checks can run into. */
import type { Hints } from '../../src/verify/authoring.ts';

export const ASKS_AGAIN: Hints = [
  'The response to this candidate may have gotten lost. Is it a second vote if the node says yes again?',
  "A vote is free if votedFor is null, or if it's the candidate that's asking.",
];

export const TRIES_AGAIN: Hints = [
  'The election ended without a winner. What makes the candidate start another one?',
  'The election timer fires only once. Set effects.resetElectionTimer whenever an election starts.',
];

export const MATCH_INDEX: Hints = [
  'Up to which entry does this message prove that the two logs match?',
  'In a response that accepts a message, matchIndex is prevLogIndex plus the number of its entries.',
];

export const SERVES_READS: Hints = [
  'A majority is responding to the leader. What is the read still waiting for?',
  'A read is confirmed once a majority has responded in its round, and the leader has committed an entry of its own.',
  'After every response, look at the reads that are waiting, and put those that are now confirmed in `effects.reads`.',
];
