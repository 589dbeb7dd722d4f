/** The runs that the search for impact tries first for each function. Written by `npm run accuracy -- impact-runs`. */
export const impactRuns = {
  execute: [
    { id: 'compare-and-set', seed: 1 },
    { id: 'one-copy', seed: 1 },
    { id: 'state-follows-the-log', seed: 1 },
    { id: 'bad-input', seed: 1 },
    { id: 'bad-day', seed: 1, size: 3 },
  ],
  apply: [
    { id: 'nothing-twice', seed: 1 },
    { id: 'state-follows-the-log', seed: 1 },
  ],
  linearizableRead: [
    { id: 'read-asks-a-majority', seed: 1 },
    { id: 'new-leader-looks-first', seed: 1 },
  ],
  confirmReads: [
    { id: 'read-asks-a-majority', seed: 1 },
    { id: 'minority-refuses', seed: 1 },
    { id: 'written-anywhere', seed: 1 },
    { id: 'new-leader-looks-first', seed: 1 },
  ],
};
