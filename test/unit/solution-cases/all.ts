import type { CaseGroup } from './case.ts';
import { storeGroups } from './store.ts';

export const GROUPS: readonly CaseGroup[] = [...storeGroups];
