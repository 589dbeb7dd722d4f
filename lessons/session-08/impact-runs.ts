/** The runs that the search for impact tries first for each function. Written by `npm run accuracy -- impact-runs`. */
export const impactRuns = {
  becomeFollower: [
    { id: 'earlier-terms-are-refused', seed: 1 },
    { id: 'cut-off-and-back', seed: 1 },
    { id: 'follows-who-leads', seed: 1 },
    { id: 'leader-sleeps', seed: 1 },
  ],
  onElectionTimeout: [
    { id: 'leader-dies', seed: 1 },
    { id: 'asks-for-votes', seed: 1 },
  ],
  onRequestVote: [
    { id: 'votes-for-newer-logs', seed: 1 },
    { id: 'one-vote-a-term', seed: 1 },
    { id: 'follows-who-leads', seed: 1 },
    { id: 'waits-for-a-leader-only', seed: 1 },
    { id: 'earlier-terms-are-refused', seed: 1 },
  ],
  onRequestVoteResponse: [
    { id: 'counts-the-votes', seed: 1 },
    { id: 'hears-no-majority', seed: 1 },
    { id: 'leader-dies', seed: 1 },
  ],
};
