/** Like dsc's own worker, but it runs the cases in this folder instead of a session's checks. */
import { parentPort, workerData } from 'node:worker_threads';
import { buildLibrary } from '../../../../src/simulator/node/program.ts';
import { localPython } from '../../../../src/simulator/python/local.ts';
import type { Check } from '../../../../src/verify/check.ts';
import { serveJobs } from '../../../../src/verify/pool/serve-jobs.ts';
import { GROUPS } from './all.ts';
import { idOf } from './case.ts';

const checks = GROUPS.flatMap((group) =>
  group.cases.map(
    (each): Check => ({
      ...each,
      id: idOf(group, each),
      promise: each.name,
      hints: ['', ''],
      chapter: '',
      services: group.services,
    }),
  ),
);

const port = parentPort!;
const handle = serveJobs({
  send: (message) => port.postMessage(message),
  counter: workerData,
  loadChecks: async () => checks,
  buildLibrary,
  startPython: localPython,
});
port.on('message', handle);
