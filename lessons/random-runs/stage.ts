/**
 * The stage `random-runs` of the Raft and store projects. It runs the learner's protocol in whole clusters, without HTTP
 * or files, which is so fast that it can try hundreds of runs, and check the rules after every step.
 *
 * Read cluster.ts first, then network.ts, and then rules.ts. raft.ts and store.ts are the adapters.
 * python/simulation/random_runs/ has the same files for Python.
 */
import type { Check, RandomRuns } from '../../src/verify/authoring.ts';
import { stageCheck } from '../shared/stages.ts';
import { RandomCluster } from './cluster.ts';
import { RAFT } from './raft.ts';
import { STORE, STORE_MODULES } from './store.ts';
import { rulesOf } from './texts.ts';

const SYSTEMS = {
  raft: {
    start: RAFT,
    modules: ['consensus/core', 'consensus/messages'],
    replaces: ['consensus/node', 'consensus/shell', 'consensus/storage'],
    path: '/raft',
  },
  store: {
    start: STORE,
    modules: STORE_MODULES,
    replaces: ['node', 'journal', 'client-api', 'read-key'].map((name) => `store/replicated/${name}`),
    path: '/_rpc',
  },
};

const PROPERTIES = {
  elections: 'In hundreds of random runs, no step breaks a rule of elections',
  log: 'In hundreds of random runs, no step breaks a rule of elections or of the log',
  reads: 'In hundreds of random runs, no step breaks a rule of elections, of the log, or of reads',
};

/** @param runs for each of two seeds: about three seconds' worth in TypeScript, and six in Python */
export function randomRunsStage(
  adapter: RandomRuns['adapter'],
  topic: RandomRuns['topic'],
  runs: RandomRuns['runs'],
): Check {
  const { start, ...system } = SYSTEMS[adapter];
  return stageCheck({
    id: 'random-runs',
    property: PROPERTIES[topic],
    hints: [
      'Find the last event in the timeline, and the code that handled it. What did that code take for granted?',
      '',
    ],
    canRun: 'virtual-only',
    services: [],
    seeds: 2,
    randomRuns: {
      ...system,
      adapter,
      topic,
      runs,
      rules: rulesOf(adapter),
      play: (host, limits) => new RandomCluster(host, start, topic, limits).play(),
    },
    run: async () => {},
  });
}
