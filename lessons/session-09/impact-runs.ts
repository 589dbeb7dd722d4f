/** The runs that the search for impact tries first for each function. Written by `npm run accuracy -- impact-runs`. */
export const impactRuns = {
  onAppendEntries: [
    { id: 'wrong-entries-are-replaced', seed: 1 },
    { id: 'bad-day', seed: 1 },
    { id: 'bad-day', seed: 2 },
    { id: 'commits-what-it-has', seed: 1 },
  ],
  advanceCommitIndex: [
    { id: 'majority-is-enough', seed: 1 },
    { id: 'bad-day', seed: 2 },
    { id: 'promised-is-on-disk', seed: 1 },
  ],
  onAppendEntriesResponse: [
    { id: 'bad-day', seed: 1 },
    { id: 'bad-day', seed: 2 },
  ],
  becomeLeader: [{ id: 'power-failure', seed: 1 }],
};
