/** The runs that the search for impact tries first for each function. Written by `npm run accuracy -- impact-runs`. */
export const impactRuns = {
  buildRing: [
    { id: 'bad-day', seed: 1 },
    { id: 'bad-day', seed: 2 },
    { id: 'join-and-leave', seed: 1 },
  ],
  ownersOf: [{ id: 'bad-day', seed: 1 }],
  merge: [
    { id: 'both-sides-respond', seed: 1 },
    { id: 'ties', seed: 1 },
  ],
  canServe: [
    { id: 'minority-refuses', seed: 1 },
    { id: 'both-sides-respond', seed: 1 },
  ],
  read: [
    { id: 'minority-refuses', seed: 1 },
    { id: 'join-and-leave', seed: 1 },
  ],
  write: [
    { id: 'unconfirmed-is-maybe', seed: 1 },
    { id: 'bad-day', seed: 6 },
    { id: 'bad-day', seed: 10 },
  ],
};
