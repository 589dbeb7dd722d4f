/** The runs that the search for impact tries first for each function. Written by `npm run accuracy -- impact-runs`. */
export const impactRuns = {
  majorityIndex: [
    { id: 'written-anywhere', seed: 1 },
    { id: 'promised-is-on-disk', seed: 1 },
    { id: 'bad-day', seed: 1 },
  ],
  write: [
    { id: 'bad-day', seed: 1 },
    { id: 'bad-input', seed: 1 },
    { id: 'majority-has-it', seed: 1 },
  ],
  takeOver: [
    { id: 'long-wrong-log', seed: 1 },
    { id: 'bad-day', seed: 6 },
    { id: 'power-failure', seed: 1 },
  ],
  shouldGrantVote: [
    { id: 'promised-is-on-disk', seed: 1 },
    { id: 'long-wrong-log', seed: 1 },
  ],
  observeTerm: [{ id: 'written-anywhere', seed: 1 }],
};
