import { join } from 'node:path';
import type { Track } from '../src/course/workspace/track.ts';
import { GUIDED } from '../src/course/workspace/track.ts';
import type { RuntimeName } from '../src/stack/runtime.ts';
import { createSessionStack, type SessionStackOptions } from '../src/stack/session-stack.ts';
import type { Check, CheckInfo } from '../src/verify/check.ts';
import { verifyLive } from '../src/verify/live-phase.ts';
import { Workers } from '../src/verify/pool/workers.ts';
import type { VerifyResult } from '../src/verify/result.ts';
import type { RunOptions, VerifyEvent } from '../src/verify/run.ts';
import { loadSuite } from '../src/verify/suite.ts';
import { Reference } from '../src/verify/virtual/reference.ts';
import {
  type SimulatedOptions,
  unlessSimulated,
  verifySimulated,
} from '../src/verify/virtual/virtual-phase.ts';
import { type Solution, withCode } from './solution.ts';

export interface VerifySolutionOptions extends Solution {
  /** `simulated` judges in virtual time. */
  runtime: RuntimeName;
  /** Default: 1. */
  seed?: number;
  /** Stops at the first check that doesn't pass. Default: all checks run. */
  untilFailure?: boolean;
  /** Default: the session's checks. */
  checks?: readonly Check[];
  /** Whether to judge the session's functions before the checks. Only in virtual time. Default: true. */
  functions?: boolean;
  /** Default: guided. */
  track?: Track;
  /** The ids of the only functions and checks to judge. Default: all of them. */
  only?: string | string[] | undefined;
  /** How many inputs each function gets. Default: as many as in `dsc verify`. */
  inputs?: number;
  /** Whether to confirm and shrink a check's failure, and to find its place, as `dsc verify` does. */
  explains?: boolean;
  onEvent?: (event: VerifyEvent) => void;
}

/** Aborts on Ctrl-C and SIGTERM, so that clusters are taken down before this process ends. */
const interruption = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM'] as const)
  process.once(signal, () => {
    interruption.abort();
    void endSimulations();
  });

let clusters = 0;

/**
 * Verifies a session's complete solution, or the code given instead, on a separate cluster.
 * @throws Error if the alteration doesn't fit the solution
 */
export function verifySolution(options: VerifySolutionOptions): Promise<VerifyResult> {
  const { session, languages, runtime, only, inputs, track = GUIDED } = options;
  const isWanted = ({ id }: CheckInfo) => only === undefined || [only].flat().includes(id);
  return withCode(options, async (code, home) => {
    const suite = await loadSuite(track, session, languages[0]);
    const run = {
      ...code,
      checks: (options.checks ?? suite.checks).filter(isWanted),
      track,
      seed: options.seed ?? 1,
      all: !options.untilFailure,
      onEvent: options.onEvent ?? (() => {}),
      signal: interruption.signal,
    };
    if (runtime === 'simulated') {
      const hasFunctions = options.code === undefined && options.functions !== false;
      const functions = hasFunctions ? suite.functions.filter(isWanted) : [];
      const reference = options.explains ? new Reference() : undefined;
      return simulate({
        ...run,
        functions,
        ...(inputs && { inputs }),
        ...(reference && { reference }),
      }).finally(() => reference?.close());
    }
    const project = `dsc-accuracy-${process.pid}-${++clusters}`;
    return verifyOnOwnStack({ ...run, home: join(home, '.dsc'), project, runtime, report: () => {} });
  });
}

/** Verifies code on a stack of its own, which is always removed afterward. */
async function verifyOnOwnStack(options: SessionStackOptions & RunOptions): Promise<VerifyResult> {
  const stack = await createSessionStack({ ...options, ownPorts: true });
  let result: VerifyResult | undefined;
  try {
    result = await verifyLive({ ...options, stack });
    return result;
  } finally {
    // If the machine is the problem, the cleanup can fail, too. The result already says why.
    if (result?.verdict === 'environment') await stack.remove().catch(() => {});
    else await stack.remove();
  }
}

const threads = new Set<Workers>();
const idle: Workers[] = [];

/** Runs a simulation on a single thread, because others run at the same time. */
async function simulate(options: Omit<SimulatedOptions, 'workers'>): Promise<VerifyResult> {
  const workers = idle.pop() ?? new Workers(1);
  threads.add(workers);
  try {
    return (await unlessSimulated(options)) ?? (await verifySimulated({ ...options, workers }));
  } finally {
    idle.push(workers);
  }
}

/** Stops the threads that ran the simulations, so that this process can exit. */
export async function endSimulations(): Promise<void> {
  await Promise.all([...threads].map((workers) => workers.close()));
}
