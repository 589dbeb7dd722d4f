/** The runs that the search for impact tries first for each function. Written by `npm run accuracy -- impact-runs`. */
export const impactRuns = {
  join: [
    { id: 'rooms-do-not-leak', seed: 1 },
    { id: 'everyone-in-the-room', seed: 1 },
    { id: 'silent-client', seed: 1 },
    { id: 'presence-on-and-off', seed: 1 },
    { id: 'half-open', seed: 1 },
  ],
  leave: [
    { id: 'left-is-left', seed: 1 },
    { id: 'presence-on-and-off', seed: 1 },
  ],
  publish: [
    { id: 'slow-reader', seed: 1 },
    { id: 'many-come-and-go', seed: 1 },
    { id: 'presence-on-and-off', seed: 1 },
    { id: 'silent-client', seed: 1 },
  ],
  onPing: [{ id: 'silent-client', seed: 1 }],
  sweep: [{ id: 'silent-client', seed: 1 }],
  onClose: [
    { id: 'presence-on-and-off', seed: 1 },
    { id: 'many-come-and-go', seed: 1 },
  ],
};
