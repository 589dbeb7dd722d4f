import type { Check } from '../../../../src/verify/check.ts';
import { serveJobs } from '../../../../src/verify/pool/serve-jobs.ts';
import { GROUPS } from './all.ts';
import { idOf } from './case.ts';

const checks = GROUPS.flatMap((group) =>
  group.cases.map(
    (each): Check => ({
      ...each,
      id: idOf(group, each),
      property: each.name,
      hints: ['', ''],
      chapter: '',
      services: group.services,
    }),
  ),
);

serveJobs(async () => checks);
