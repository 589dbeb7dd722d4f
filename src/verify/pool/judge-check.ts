import {
  afterMessages,
  LeftSimulation,
  type MakeNode,
  realNow,
  SimulatedCluster,
  World,
} from '../../simulator/index.ts';
import type { BareStack } from '../../stack/bare-stack.ts';
import { type ComposeModel, withNodes } from '../../stack/compose/model.ts';
import type { Check, Simulation } from '../check.ts';
import type { VerifyEvent } from '../run.ts';
import { DEEP } from '../seeds.ts';
import { type AttemptResult, attemptCheck } from '../trial/attempt.ts';
import { VIRTUAL_PATIENCE } from '../trial/patience.ts';
import {
  type Endless,
  type Job,
  type JobResult,
  leftSimulation,
  type NodeProgram,
  type Setup,
} from './jobs.ts';

/** Runs a check once, in a world of its own. The same seed gives the same run, down to the last byte. */
export async function judgeCheck(
  given: Check,
  { seed, record, endless = [], only }: Job,
  setup: Setup & NodeProgram,
  makeNode: MakeNode,
  counter: Int32Array<ArrayBuffer>,
): Promise<JobResult> {
  const { check, model } = sized(given, seed, setup.model);
  const began = realNow();
  const world = new World(seed, counter, check.seeds !== undefined);
  for (const { event } of endless) world.endless.set(event, undefined);
  const cluster = new SimulatedCluster(world, model, makeNode);
  const events: VerifyEvent[] = [];
  const steps: string[] = [];
  const clients: Pick<JobResult, 'requests'> = {};
  const leavesOut = (step: string) => {
    steps.push(step);
    return only !== undefined && !only.includes(step);
  };
  let skippedMs = 0;
  const simulation: Simulation = {
    leavesOut,
    afterMessages,
    skip(ms) {
      skippedMs += ms;
      world.scheduler.skip(ms);
    },
    slowDisk: (node, ms) => world.disk.slowMs.set(node, ms),
    interruptStart: (node) => world.disk.interrupts.add(node),
  };
  const attempt = (stack: BareStack) => {
    const run = {
      ...setup,
      checks: [check],
      stack,
      patience: VIRTUAL_PATIENCE,
      seed,
      all: true,
      onEvent: (event: VerifyEvent) => void events.push(event),
      simulation,
      onRequests: (requests: JobResult['requests']) => record && Object.assign(clients, { requests }),
      signal: new AbortController().signal,
    };
    return attemptCheck(check, run);
  };
  const outcome = await cluster.run(attempt).catch(liveOnly);
  // The best explanation comes first.
  outcome.failure?.evidence.unshift(...describeEndless(world, endless));
  const stuck = [...world.endless.values()].find(Boolean);
  if (outcome.failure && stuck)
    outcome.failure.damage = `${stuck} hangs in an endless loop, and serves no one`;
  const recording = (record || outcome.verdict === 'fail') && { recording: cluster.recording() };
  const ms = realNow() - began;
  return {
    ...outcome,
    ms,
    virtualMs: world.scheduler.now - skippedMs,
    events,
    steps,
    ...recording,
    ...clients,
  };
}

/** The check and its cluster, with as many nodes as this seed chooses. */
function sized(check: Check, seed: number, model: ComposeModel): { check: Check; model: ComposeModel } {
  const sizes = (seed >= DEEP && check.deepSizes) || check.sizes;
  if (!sizes) return { check, model };
  const cluster = withNodes(model, sizes[seed % sizes.length]!);
  return { check: { ...check, services: cluster.services.map(({ name }) => name) }, model: cluster };
}

/** @param known events that an earlier run has traced to a place in the code */
function describeEndless({ endless }: World, known: readonly Endless[]): string[] {
  return [...endless].flatMap(([event, node]) => {
    const place = known.find((each) => each.event === event)?.place;
    return node ? [`${node} is stuck in a loop${place ? `: ${place.file}:${place.line}` : ''}`] : [];
  });
}

/** If a program leaves the simulation, only live nodes can show whether it's correct. */
function liveOnly(error: unknown): AttemptResult & Pick<JobResult, 'unsimulated'> {
  if (!(error instanceof LeftSimulation)) throw error;
  return { verdict: 'inconclusive', facts: [], problem: leftSimulation(error.by), unsimulated: error.by };
}
