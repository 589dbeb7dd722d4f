/** The runs that the search for impact tries first for each function. Written by `npm run accuracy -- impact-runs`. */
export const impactRuns = {
  majorityIndex: [
    { id: 'written-anywhere', seed: 1 },
    { id: 'promised-is-on-disk', seed: 1 },
    { id: 'bad-day', seed: 1, size: 4 },
  ],
  write: [
    { id: 'minority-refuses', seed: 1 },
    { id: 'bad-input', seed: 1 },
    { id: 'majority-has-it', seed: 1 },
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
    { id: 'written-anywhere', seed: 1 },
    { id: 'one-vote-a-term', seed: 1 },
    { id: 'later-term-ends-a-leader', seed: 1 },
  ],
};
