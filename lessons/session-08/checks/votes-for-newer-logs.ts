import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { RaftPeer } from '../../consensus/peer.ts';
import { expectVotesForNewerLogs } from '../../shared/newer-logs.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';

export const check: Check = {
  id: 'votes-for-newer-logs',
  property: 'A node votes only for a candidate whose log is at least as up to date as its own',
  hints: [
    'Which of two logs could be missing an entry that a majority has: the one with the later last entry, or the longer one?',
    'In onRequestVote, compare lastLogTerm with lastTerm(log) first. If they differ, the later term wins. If not, the larger index does, and a tie is good enough.',
    '`lastTerm` and `lastIndex` say where `node.log` ends. The indexes matter only if the terms are equal, and a tie is good enough.',
  ],
  chapter: 'consensus/13-raft-leader-election.md#who-may-not-lead',
  services: [NODE_UNDER_TEST],
  settings: noElections,
  run: async (context: CheckContext) => expectVotesForNewerLogs(context, await RaftPeer.meet(context)),
};
