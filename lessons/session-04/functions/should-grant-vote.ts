import * as fc from 'fast-check';
import type { VoteRequest, Voter } from '../../../solutions/store/replicated/vote.ts';
import { data, type FunctionDescription, type TestCase } from '../../shared/functions.ts';
import { counter, int, mostly } from '../../shared/inputs.ts';
import { node } from './inputs.ts';

const VOTE = 'store/replicated/vote';

/** The last entry of a log. An empty one has none. */
const lastEntry = (lastLogTerm: number, lastLogIndex: number) =>
  lastLogTerm > 0 && lastLogIndex > 0 ? { lastLogTerm, lastLogIndex } : { lastLogTerm: 0, lastLogIndex: 0 };

/** A term or an index. Examples have small ones, and logs that aren't empty. */
const position = fc.oneof({ withCrossShrink: true }, int(1, 4), counter, counter);

/** How much longer one log can be than another. */
const MANY_ENTRIES = 5_000_000;

interface Ballot extends TestCase {
  voter: Voter;
  request: VoteRequest;
}

export const shouldGrantVote: FunctionDescription<Ballot> = {
  id: 'shouldGrantVote',
  exercise: 'grant-vote',
  file: VOTE,
  property: '`shouldGrantVote` grants one vote per term, and only to a candidate with an up-to-date log',
  chapter: 'data-store/06-replication.md#who-may-not',
  testCases: fc
    .record({
      term: counter,
      isOver: int(0, 4),
      votedFor: fc.option(node, { freq: 2 }),
      candidate: node,
      last: fc.tuple(position, position),
      terms: int(-1, 1),
      indexes: mostly(int(-1, 1), fc.constantFrom(-MANY_ENTRIES, MANY_ENTRIES)),
    })
    .map(({ term: least, isOver, votedFor, candidate, last: [lastTerm, index], terms, indexes }): Ballot => {
      // Nobody gets a vote whose log is behind, so a candidate that already has this one isn't.
      const isAgain = votedFor === candidate;
      const later = isAgain ? Math.abs(terms) : terms;
      const longer = isAgain ? Math.abs(indexes) : indexes;
      const voters = lastEntry(lastTerm, index + Math.max(0, -longer));
      const candidates = lastEntry(lastTerm + later, index + Math.max(0, longer));
      // A candidate has just entered its term, so there are no entries from it yet.
      const term = 1 + Math.max(least, voters.lastLogTerm, candidates.lastLogTerm);
      const voter = { term: isOver === 0 ? term + 1 : term, votedFor, ...voters };
      const request = { term, candidate, ...candidates };
      return {
        voter,
        request,
        calls: [
          {
            of: VOTE,
            name: 'shouldGrantVote',
            args: [data(`${VOTE}#Voter`, voter), data(`${VOTE}#VoteRequest`, request)],
          },
        ],
      };
    }),
  hintFor: (_yours, _ours, { voter, request }) => {
    if (request.term < voter.term) return '#old-candidate';
    if (voter.votedFor !== null)
      return voter.votedFor === request.candidate ? '#asks-again' : '#already-voted';
    return voter.lastLogTerm === request.lastLogTerm ? '#same-last-term' : '#later-last-term';
  },
};
