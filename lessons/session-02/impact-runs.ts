/** The runs that the search for impact tries first for each function. Written by `npm run accuracy -- impact-runs`. */
export const impactRuns = {
  enqueue: [
    { id: 'bad-day', seed: 1 },
    { id: 'promised-is-on-disk', seed: 1 },
    { id: 'one-task-for-one-id', seed: 1 },
  ],
  lease: [
    { id: 'bad-day', seed: 1 },
    { id: 'bad-day', seed: 3 },
  ],
  complete: [
    { id: 'bad-day', seed: 7 },
    { id: 'bad-day', seed: 1 },
    { id: 'bad-day', seed: 5 },
  ],
  fail: [
    { id: 'bad-day', seed: 1 },
    { id: 'work-is-shared', seed: 1 },
    { id: 'bad-day', seed: 8 },
    { id: 'bad-day', seed: 3 },
  ],
  expireLeases: [
    { id: 'dead-letters', seed: 1 },
    { id: 'worker-dies', seed: 1 },
    { id: 'silent-worker', seed: 1 },
    { id: 'bad-day', seed: 3 },
  ],
  replay: [{ id: 'bad-day', seed: 3 }],
};
