// @dsc-stand-in: This is our code for session 4. It doesn't count as yours, even if you edit it.
// To write or finish your own: npx dsc start session-4

/** A candidate that asks for a vote. */
export interface VoteRequest {
  term: number;
  candidate: string;
  /** The term of the last entry in the candidate's log. */
  lastLogTerm: number;
  /** The index of that entry, which is the length of the log. */
  lastLogIndex: number;
}

/** A node that is asked for its vote. */
export interface Voter {
  term: number;
  /** The candidate that got this node's vote in this term. */
  votedFor: string | null;
  lastLogTerm: number;
  lastLogIndex: number;
}

/**
 * Whether the candidate gets this voter's vote. No node votes for two candidates in one term, and no node
 * votes for a log that's behind its own. The log whose last entry has the later term is ahead. If the terms
 * are equal, the longer log is. (Raft paper, section 5.4.1)
 *
 * @param voter has already entered the candidate's term, unless its own is later
 */
export function shouldGrantVote(voter: Voter, request: VoteRequest): boolean {
  if (request.term < voter.term) return false;
  if (voter.votedFor !== null && voter.votedFor !== request.candidate) return false;
  if (request.lastLogTerm !== voter.lastLogTerm) return request.lastLogTerm > voter.lastLogTerm;
  return request.lastLogIndex >= voter.lastLogIndex;
}
