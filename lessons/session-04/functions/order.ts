import { majorityIndex } from './majority-index.ts';
import { observeTerm } from './observe-term.ts';
import { shouldGrantVote } from './should-grant-vote.ts';
import { takeOver } from './take-over.ts';
import { write } from './write.ts';

/** Replication first, and then elections. */
export const functions = [write, majorityIndex, takeOver, shouldGrantVote, observeTerm];
