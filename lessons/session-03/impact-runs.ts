/** The runs that the search for impact tries first for each function. Written by `npm run accuracy -- impact-runs`. */
export const impactRuns = {
  buildRing: [{ id: 'join-and-leave', seed: 1 }],
  ownersOf: [
    { id: 'any-key', seed: 1 },
    { id: 'join-and-leave', seed: 1 },
    { id: 'owner-by-the-ring', seed: 1 },
    { id: 'acknowledged-is-readable', seed: 1 },
    { id: 'half-is-no-majority', seed: 1 },
  ],
  merge: [
    { id: 'both-sides-respond', seed: 1 },
    { id: 'ties', seed: 1 },
  ],
  canServe: [
    { id: 'acknowledged-is-readable', seed: 1 },
    { id: 'half-is-no-majority', seed: 1 },
    { id: 'clocks-disagree', seed: 1 },
  ],
  read: [
    { id: 'minority-refuses', seed: 1 },
    { id: 'clocks-disagree', seed: 1 },
    { id: 'promised-is-on-disk', seed: 1 },
    { id: 'join-and-leave', seed: 1 },
  ],
  write: [
    { id: 'unconfirmed-is-maybe', seed: 1 },
    { id: 'simultaneous-writes', seed: 1 },
    { id: 'acknowledged-is-readable', seed: 1 },
    { id: 'versions-grow', seed: 1 },
    { id: 'bad-day', seed: 5, size: 3 },
  ],
};
