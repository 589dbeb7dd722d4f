/** The entry point of the worker threads that judge code in virtual time. */
import { parentPort, workerData } from 'node:worker_threads';
import { localPython } from '../../simulator/python/local.ts';
import { loadStages } from '../load-checks.ts';
import { serveJobs } from '../pool/serve-jobs.ts';
import { inMainThread } from './main-thread.ts';

const port = parentPort!;
const { counter, mainThread } = workerData;
const handle = serveJobs({
  send: (message) => port.postMessage(message),
  counter,
  loadChecks: loadStages,
  scenarioCheck: async (...args) => (await import('../scenario/scenario-check.ts')).scenarioCheck(...args),
  buildLibrary: inMainThread(mainThread, 'buildLibrary'),
  startPython: (python) => localPython(python, inMainThread(mainThread, 'spawnInterpreter')),
});
port.on('message', handle);
