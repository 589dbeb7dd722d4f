/** The runs that the search for impact tries first for each function. Written by `npm run accuracy -- impact-runs`. */
export const impactRuns = {
  backoffMs: [{ id: 'growing-pauses', seed: 1 }],
  sendWithRetry: [
    { id: 'one-id', seed: 1 },
    { id: 'growing-pauses', seed: 1 },
    { id: 'deadline', seed: 1 },
    { id: 'paused-peer', seed: 1 },
    { id: 'no-pointless-pause', seed: 1 },
    { id: 'keeps-serving', seed: 1 },
    { id: 'failures-are-not-remembered', seed: 1 },
  ],
  receive: [
    { id: 'handled-once', seed: 1 },
    { id: 'failures-are-not-remembered', seed: 1 },
    { id: 'paused-peer', seed: 1 },
    { id: 'copy-waits', seed: 1 },
    { id: 'long-memory', seed: 1 },
    { id: 'keeps-serving', seed: 1 },
    { id: 'many-losses', seed: 1 },
  ],
};
