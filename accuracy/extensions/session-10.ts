import type { Answer } from '../alteration.ts';
import { preVote, preVoteAsAFlag, preVoteInPython } from '../variants/other-elections.ts';

const CORE = 'consensus/core.ts';
const PRE_VOTE = 'consensus/pre-vote.ts';
const NO_LEADER = 'return node.leader === null && ';
const IS_STALE = 'node.leader !== null || sent.term !== node.currentTerm';

export const typescript: Answer[] = [
  {
    id: 'asking-raises-the-term',
    mistake: 'enters the next term before it asks',
    file: PRE_VOTE,
    replace: [
      ['  node.preVotes = new', '  node.currentTerm += 1;\n  effects.persist = true;\n  node.preVotes = new'],
    ],
  },
  {
    id: 'next-term-goes-through-observe-term',
    mistake: 'asks with the next term, which the others then enter',
    file: PRE_VOTE,
    replace: [["'PreVote', term: node.currentTerm,", "'PreVote', term: node.currentTerm + 1,"]],
  },
  {
    id: 'yes-while-a-leader-lives',
    mistake: 'compares only the logs',
    file: PRE_VOTE,
    replace: [[NO_LEADER, 'return ']],
  },
  {
    id: 'leader-itself-says-yes',
    mistake: 'lets only followers refuse',
    file: PRE_VOTE,
    replace: [[NO_LEADER, "return (node.leader === null || node.state === 'leader') && "]],
  },
  {
    id: 'keeps-its-leader-when-asking',
    mistake: 'never forgets a dead leader, so all nodes say no',
    file: PRE_VOTE,
    replace: [['  node.leader = null;\n', '']],
  },
  {
    id: 'asks-only-once',
    mistake: "doesn't restart its timer",
    file: PRE_VOTE,
    replace: [['  effects.resetElectionTimer = true;\n', '']],
  },
  {
    id: 'ignores-terms-in-both',
    mistake: 'never learns of a later term from a pre-vote',
    file: CORE,
    replace: [
      ["case 'request':\n", "case 'request':\n if (input.message.type !== 'PreVote')"],
      ["case 'response':\n", "case 'response':\n if (input.sent.type !== 'PreVote')"],
    ],
    elsewhere: { [PRE_VOTE]: [['term === node.currentTerm && ahead', 'term >= node.currentTerm && ahead']] },
  },
  {
    id: 'ignores-the-logs',
    mistake: "says yes to a node that can't win",
    file: PRE_VOTE,
    replace: [[' && ahead >= 0', '']],
  },
  {
    id: 'counts-a-late-yes',
    mistake: 'starts an election although it has found a leader',
    file: PRE_VOTE,
    replace: [[IS_STALE, 'sent.term !== node.currentTerm']],
  },
  {
    id: 'counts-a-yes-from-an-earlier-term',
    mistake: "doesn't check which term a yes is for",
    file: PRE_VOTE,
    replace: [[IS_STALE, 'node.leader !== null']],
  },
  {
    id: 'clears-its-field-in-guided-functions',
    style: 'also changes the functions of session 8',
    file: 'consensus/election.ts',
    replace: [
      ["  node.state = 'follower';\n", "  node.state = 'follower';\n  node.preVotes.clear();\n"],
      ["  node.state = 'candidate';\n", "  node.state = 'candidate';\n  node.preVotes.clear();\n"],
    ],
  },
  { ...preVote, isOnSolution: true },
  { ...preVoteAsAFlag, isOnSolution: true },
];

export const python: Answer[] = [
  {
    id: 'yes-while-a-leader-lives',
    mistake: 'compares only the logs',
    file: 'consensus/pre_vote.py',
    replace: [['return node.leader is None and ', 'return ']],
  },
  {
    id: 'ignores-the-logs',
    mistake: "says yes to a node that can't win",
    file: 'consensus/pre_vote.py',
    replace: [[' and is_up_to_date', '']],
  },
  { ...preVoteInPython, isOnSolution: true },
];
