/** The runs that the search for impact tries first for each function. Written by `npm run accuracy -- impact-runs`. */
export const impactRuns = {
  majorityIndex: [
    { id: 'bad-day', seed: 1, size: 4 },
    { id: 'far-behind', seed: 1 },
    { id: 'promised-is-on-disk', seed: 1 },
  ],
  write: [
    { id: 'far-behind', seed: 1 },
    { id: 'promised-is-on-disk', seed: 1 },
    { id: 'minority-refuses', seed: 1 },
    { id: 'any-node-can-fail', seed: 1 },
  ],
  takeOver: [
    { id: 'long-wrong-log', seed: 1 },
    { id: 'what-fits-is-taken', seed: 1 },
    { id: 'old-leader-is-refused', seed: 1 },
  ],
  shouldGrantVote: [
    { id: 'votes-for-newer-logs', seed: 1 },
    { id: 'one-vote-a-term', seed: 1 },
  ],
  observeTerm: [
    { id: 'later-term-ends-a-leader', seed: 1 },
    { id: 'leader-dies', seed: 1 },
    { id: 'one-vote-a-term', seed: 1 },
  ],
};
