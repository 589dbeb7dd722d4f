import type { CaseGroup } from './case.ts';
import { chatGroups } from './chat.ts';
import { consensusGroups } from './consensus.ts';
import { learnersBugGroups } from './learners-bugs.ts';
import { storeGroups } from './store.ts';

export const GROUPS: readonly CaseGroup[] = [
  ...storeGroups,
  ...chatGroups,
  ...consensusGroups,
  ...learnersBugGroups,
];
