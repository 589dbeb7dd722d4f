/** The runs that the search for impact tries first for each function. Written by `npm run accuracy -- impact-runs`. */
export const impactRuns = {
  becomeFollower: [
    { id: 'cut-off-and-back', seed: 1 },
    { id: 'bad-day', seed: 12 },
    { id: 'bad-day', seed: 2 },
  ],
  onElectionTimeout: [{ id: 'bad-day', seed: 5 }],
  onRequestVote: [
    { id: 'bad-day', seed: 2 },
    { id: 'bad-day', seed: 1 },
  ],
  onRequestVoteResponse: [
    { id: 'bad-day', seed: 11 },
    { id: 'leader-dies', seed: 1 },
  ],
};
