/** The runs that the search for impact tries first for each function. Written by `npm run accuracy -- impact-runs`. */
export const impactRuns = {
  onAppendEntries: [
    { id: 'wrong-entries-are-replaced', seed: 1 },
    { id: 'commits-what-it-has', seed: 1 },
    { id: 'far-behind', seed: 1 },
    { id: 'only-what-fits', seed: 1 },
    { id: 'power-failure', seed: 1 },
    { id: 'old-leader-is-refused', seed: 1 },
    { id: 'old-messages-cut-nothing', seed: 1 },
    { id: 'conflicts-are-cut', seed: 1 },
    { id: 'entries-of-earlier-terms', seed: 1 },
    { id: 'taken-is-on-disk', seed: 1 },
  ],
  advanceCommitIndex: [
    { id: 'entries-of-earlier-terms', seed: 1 },
    { id: 'majority-is-enough', seed: 1 },
  ],
  onAppendEntriesResponse: [
    { id: 'entries-of-earlier-terms', seed: 1 },
    { id: 'one-order', seed: 1 },
    { id: 'old-responses-count-for-nothing', seed: 1 },
    { id: 'leader-dies', seed: 1 },
    { id: 'bad-day', seed: 2, size: 3 },
    { id: 'finds-where-logs-part', seed: 1 },
  ],
  becomeLeader: [
    { id: 'promised-is-on-disk', seed: 1 },
    { id: 'leader-dies', seed: 1 },
    { id: 'power-failure', seed: 1 },
  ],
};
