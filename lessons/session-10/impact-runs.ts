/** The runs that the search for impact tries first for each function. Written by `npm run accuracy -- impact-runs`. */
export const impactRuns = {
  execute: [
    { id: 'compare-and-set', seed: 1 },
    { id: 'bad-day', seed: 2 },
    { id: 'bad-day', seed: 1 },
  ],
  apply: [
    { id: 'bad-day', seed: 1 },
    { id: 'bad-day', seed: 9 },
    { id: 'nothing-twice', seed: 1 },
  ],
  linearizableRead: [{ id: 'new-leader-looks-first', seed: 1 }],
  confirmReads: [{ id: 'written-anywhere', seed: 1 }],
};
