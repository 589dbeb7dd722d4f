/** The runs that the search for impact tries first for each function. Written by `npm run accuracy -- impact-runs`. */
export const impactRuns = {
  sequence: [
    { id: 'one-message-for-one-id', seed: 1 },
    { id: 'server-dies', seed: 1 },
  ],
  catchUp: [
    { id: 'joins-in-the-middle', seed: 1 },
    { id: 'cut-apart', seed: 1 },
    { id: 'bad-day', seed: 1 },
  ],
  accept: [
    { id: 'two-servers-one-room', seed: 1 },
    { id: 'overtaken-deliveries', seed: 1 },
  ],
  onPing: [{ id: 'frames-in-turn', seed: 1 }],
};
