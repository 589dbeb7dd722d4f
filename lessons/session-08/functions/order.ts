import { becomeFollower } from './become-follower.ts';
import { onElectionTimeout } from './on-election-timeout.ts';
import { onRequestVote } from './on-request-vote.ts';
import { onRequestVoteResponse } from './on-request-vote-response.ts';

/** In the order in which an election needs them. */
export const functions = [becomeFollower, onElectionTimeout, onRequestVote, onRequestVoteResponse];
