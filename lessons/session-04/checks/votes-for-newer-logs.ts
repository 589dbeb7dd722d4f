import type { Check, CheckContext } from '../../../src/verify/authoring.ts';
import { expectVotesForNewerLogs } from '../../shared/newer-logs.ts';
import { NODE_UNDER_TEST, noElections } from '../../shared/peer.ts';
import { StorePeer } from '../../store/peer.ts';

export const check: Check = {
  id: 'votes-for-newer-logs',
  property: 'A node votes only for a candidate whose log is at least as up to date as its own',
  hints: [
    'Which of two logs could be missing a write that a majority has: the one with the later last entry, or the longer one?',
    'In shouldGrantVote, compare lastLogTerm first. If the terms differ, the later one wins. If not, the larger lastLogIndex does, and a tie is good enough.',
    "In `onRequestVote`, compare the candidate's last entry with `log.lastTerm` first, and then with `log.lastIndex`. A tie is good enough.",
  ],
  chapter: 'data-store/06-replication.md#who-may-not',
  services: [NODE_UNDER_TEST],
  settings: noElections,
  worthKeeping: 'It names the cause of what long-wrong-log shows in a cluster.',
  run: async (context: CheckContext) => expectVotesForNewerLogs(context, await StorePeer.meet(context)),
};
