/** The runs that the search for impact tries first for each function. Written by `npm run accuracy -- impact-runs`. */
export const impactRuns = {
  isAcknowledged: [{ id: 'acknowledged-as-asked', seed: 1 }],
  eventual: [
    { id: 'only-committed-is-read', seed: 1 },
    { id: 'eventual-reads-alone', seed: 1 },
  ],
  session: [
    { id: 'session-follows-its-client', seed: 1 },
    { id: 'session-rather-waits', seed: 1 },
  ],
  strong: [
    { id: 'old-leader-asks-first', seed: 1 },
    { id: 'new-leader-looks-first', seed: 1 },
    { id: 'one-copy', seed: 1 },
  ],
};
