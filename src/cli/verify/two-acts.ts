import { join } from 'node:path';
import { writeSolution } from '../../course/derive/write-solution.ts';
import { describeIgnored } from '../../course/workspace/compose-folder.ts';
import { removeFolder } from '../../machine/files/files.ts';
import { RunRecorder } from '../../observe/recording/recorder.ts';
import { accountFor, combineActs } from '../../verify/decide.ts';
import { verify } from '../../verify/live-act.ts';
import { LIVE_ONLY } from '../../verify/pool/jobs.ts';
import type { VerifyEvent } from '../../verify/run.ts';
import type { VerifyResult } from '../../verify/verdict.ts';
import { ProgressLine } from '../output/progress.ts';
import { openStack } from '../session/session-target.ts';
import { type CheckedNodes, prepareNodes, putBack, solutionNodes } from './checked-nodes.ts';
import type { VerifyJob } from './plan.ts';
import { type Checklist, liveChecklist, present, type Verified } from './present.ts';
import { runOptions } from './run-options.ts';
import { recordVirtual, type Threads, verifyVirtually } from './virtual-act.ts';

const NEEDS_VIRTUAL_TIME = '--live leaves out everything that needs virtual time.';

export interface RunSettings {
  /** Threads that judge the code in virtual time; undefined to use only live nodes. */
  threads: Threads | undefined;
  /** Called before the live nodes are used. If it returns false, the run ends without them. */
  beforeLive?: () => Promise<boolean>;
  /** Called with the live nodes. It can decide what happens to them afterward. */
  onNodes?: (nodes: CheckedNodes) => void;
}

/** What the live act needs from the run so far. */
interface Progress {
  checklist: Checklist;
  /** Adds the first act to the result of the live one. */
  complete: (live: VerifyResult) => VerifyResult;
  onNodes: RunSettings['onNodes'];
}

/**
 * Judges the code in virtual time, and then on live nodes. If the first act finds a broken promise, the live
 * nodes aren't touched.
 */
export async function verifyJob(job: VerifyJob, settings: RunSettings): Promise<VerifyResult> {
  const { target, options } = job;
  const { threads, beforeLive, onNodes } = settings;
  const checklist = await liveChecklist(job);
  try {
    if (options.solution) await writeSolution(join(target.home, 'code'), target.lesson.number);
    const virtual = threads && (await verifyVirtually(job, threads, checklist));
    const isUndecided = virtual?.result.verdict === 'inconclusive';
    const liveOnly = isUndecided && virtual.result.results.find(({ problem }) => problem?.code === LIVE_ONLY);
    const canBeLive = job.checks.some(({ seeds }) => seeds === undefined);
    const simulated = liveOnly && canBeLive && !options.simulated ? undefined : virtual?.result;
    const live = simulated ? job.checks.filter((check) => check.live !== undefined) : job.checks;
    const isDecided = simulated?.verdict !== 'pass' || options.simulated || live.length === 0;
    if (simulated && (isDecided || (await beforeLive?.()) === false)) {
      const nodesRun = !options.solution && (await openStack(target.home)) !== undefined;
      const run = options.solution ? undefined : await recordVirtual(virtual!, job);
      await present({ result: simulated, ...(run && { run }), nodesRun, healed: [] }, job);
      return simulated;
    }
    const complete = (result: VerifyResult) => {
      if (simulated) return combineActs(simulated, result);
      if (!liveOnly) return accountFor([...job.functions, ...job.checks], result, NEEDS_VIRTUAL_TIME);
      const both = combineActs(onlyFunctions(virtual.result, job), result);
      return accountFor(job.checks, both, `${liveOnly.problem!.why} That rules out virtual time.`);
    };
    return await verifyNodes({ ...job, checks: live }, { checklist, complete, onNodes });
  } finally {
    checklist.end();
    if (options.solution) await removeFolder(target.home);
  }
}

/** What remains of the first act if the nodes can't be simulated. */
function onlyFunctions(simulated: VerifyResult, { functions }: VerifyJob): VerifyResult {
  const results = simulated.results.filter(({ id }) => functions.some((each) => each.id === id));
  return { ...simulated, results, acts: simulated.acts.map((act) => ({ ...act, checks: results.length })) };
}

/** Verifies live nodes, reports the result, and leaves the machine as it was. */
async function verifyNodes(
  job: VerifyJob,
  { checklist, complete, onNodes }: Progress,
): Promise<VerifyResult> {
  const nodes = await prepare(job);
  onNodes?.(nodes);
  return nodes.stack.undisturbed('verify', () => verifyThese(nodes, job, { checklist, complete }));
}

async function verifyThese(
  nodes: CheckedNodes,
  job: VerifyJob,
  { checklist, complete }: Pick<Progress, 'checklist' | 'complete'>,
): Promise<VerifyResult> {
  const isRestarted = nodes.afterward === 'restart';
  let result: VerifyResult | undefined;
  try {
    const healed = [...new Set((await nodes.stack.faults.ledger()).map(({ what }) => what))];
    const recorded = await recordedRun(nodes, job, checklist);
    result = complete(recorded.result);
    await present({ ...recorded, result, nodesRun: isRestarted, healed }, job);
    return result;
  } finally {
    // After Ctrl-C, it still shows the current check.
    checklist.end();
    const progress = await ProgressLine.create(job.context, !job.context.isTTY);
    progress.step(isRestarted ? 'starting your nodes again' : "removing this run's nodes");
    // Don't wait for nodes after Ctrl-C, or if they've already failed to start. If the machine was at fault,
    // ignore errors here, because the report already covers them.
    const wait = result !== undefined && !result.results.some(({ failure }) => failure?.notStarted);
    await putBack(nodes, { wait })
      .catch((error: unknown) => {
        if (result?.verdict !== 'environment') throw error;
      })
      .finally(() => progress.stop());
  }
}

/** Prepares the nodes to check. Prints which lines of the learner's Compose file the checks ignore. */
async function prepare({ target, options, context }: VerifyJob): Promise<CheckedNodes> {
  const progress = await ProgressLine.create(context, options.json);
  try {
    if (options.solution) return await solutionNodes(target, options.runtime, progress.step);
    const { nodes, ignored } = await prepareNodes(target, options.runtime, progress.step);
    progress.stop();
    for (const line of ignored) context.stderr.write(`${context.paintError.yellow(describeIgnored(line))}\n`);
    return nodes;
  } finally {
    progress.stop();
  }
}

async function recordedRun(
  { stack }: CheckedNodes,
  job: VerifyJob,
  checklist: Checklist,
): Promise<Pick<Verified, 'result' | 'run'>> {
  const { lesson, languages, workspace } = job.target;
  // A full disk prevents the recording, but not the verdict.
  const recorder = job.options.solution
    ? undefined
    : await RunRecorder.begin(workspace, { stack, lesson, languages }).catch(() => undefined);
  const onEvent = (event: VerifyEvent) => {
    recorder?.take(event);
    checklist.show(event);
  };
  try {
    const result = await verify({ ...runOptions(job, onEvent), stack });
    return { result, ...(recorder && { run: recorder.id }) };
  } finally {
    await recorder?.end();
  }
}
