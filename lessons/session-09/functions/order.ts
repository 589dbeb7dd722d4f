import { functions as election } from '../../session-08/functions/order.ts';
import { advanceCommitIndex } from './advance-commit-index.ts';
import { becomeLeader } from './become-leader.ts';
import { onAppendEntries } from './on-append-entries.ts';
import { onAppendEntriesResponse } from './on-append-entries-response.ts';

/** This session's functions, and then those of session 8 again. */
export const functions = [
  onAppendEntries,
  advanceCommitIndex,
  onAppendEntriesResponse,
  becomeLeader,
  ...election,
];
