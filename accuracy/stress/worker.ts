/** Like dsc's own worker, but it runs the attacks instead of a session's checks. */
import { parentPort, workerData } from 'node:worker_threads';
import { buildLibrary } from '../../src/simulator/node/program.ts';
import { localPython } from '../../src/simulator/python/local.ts';
import { serveJobs } from '../../src/verify/pool/serve-jobs.ts';
import { ATTACKS } from './all.ts';
import { asCheck } from './attack.ts';
import { countTraffic } from './traffic.ts';

countTraffic();
const port = parentPort!;
const handle = serveJobs({
  send: (message) => port.postMessage(message),
  counter: workerData,
  loadChecks: async () => ATTACKS.map(asCheck),
  buildLibrary,
  startPython: localPython,
});
port.on('message', handle);
