/** The runs that the search for impact tries first for each function. Written by `npm run accuracy -- impact-runs`. */
export const impactRuns = {
  enqueue: [
    { id: 'one-task-for-one-id', seed: 1 },
    { id: 'promised-is-on-disk', seed: 1 },
    { id: 'bad-day', seed: 1 },
    { id: 'only-the-holder', seed: 1 },
  ],
  lease: [
    { id: 'silent-worker', seed: 1 },
    { id: 'oldest-first', seed: 1 },
    { id: 'failed-task-steps-aside', seed: 1 },
    { id: 'extend', seed: 1 },
  ],
  complete: [
    { id: 'only-the-holder', seed: 1 },
    { id: 'dead-letters', seed: 1 },
    { id: 'crash-recovery', seed: 1 },
  ],
  fail: [
    { id: 'growing-pauses', seed: 1 },
    { id: 'dead-letters', seed: 1 },
    { id: 'work-is-shared', seed: 1 },
    { id: 'failed-task-steps-aside', seed: 1 },
    { id: 'only-the-holder', seed: 1 },
  ],
  expireLeases: [
    { id: 'silent-worker', seed: 1 },
    { id: 'dead-letters', seed: 1 },
    { id: 'crash-recovery', seed: 1 },
    { id: 'growing-pauses', seed: 1 },
    { id: 'extend', seed: 1 },
  ],
  replay: [
    { id: 'crash-recovery', seed: 1 },
    { id: 'broker-dies', seed: 1 },
  ],
};
