import { join } from 'node:path';
import { writeSolution } from '../../course/derive/write-solution.ts';
import { nodeLanguages } from '../../course/lessons/languages.ts';
import { composeFile, describeIgnored, serviceNames } from '../../course/workspace/compose-folder.ts';
import { isEmptyProgram } from '../../course/workspace/empty-programs.ts';
import { completeWorkspace } from '../../course/workspace/scaffold.ts';
import { removeFolder } from '../../machine/files/files.ts';
import { packagePath } from '../../machine/package-root.ts';
import { ExitCode, UserError } from '../../machine/user-error.ts';
import { keepRun, RunRecorder } from '../../observe/recording/recorder.ts';
import { eventsOf } from '../../observe/recording/simulated-run.ts';
import { unlessDockerFails } from '../../stack/docker/errors.ts';
import type { Stack } from '../../stack/stack.ts';
import { NodeDidNotStart } from '../../stack/startup/node-did-not-start.ts';
import { conclude, decideLiveAct, type LiveAct } from '../../verify/decide.ts';
import { notBuilt, verifyLive } from '../../verify/live-act.ts';
import { LOCAL } from '../../verify/local/platform.ts';
import type { JobResult } from '../../verify/pool/jobs.ts';
import type { Workers } from '../../verify/pool/workers.ts';
import type { RunOptions, VerifyEvent } from '../../verify/run.ts';
import { trySeeds } from '../../verify/seeds.ts';
import type { Verdict, VerifyResult } from '../../verify/verdict.ts';
import { compare } from '../../verify/virtual/benchmark.ts';
import type { Reference } from '../../verify/virtual/reference.ts';
import { unlessAborted, unlessSimulated, verifySimulated } from '../../verify/virtual/virtual-act.ts';
import type { Context } from '../context.ts';
import { ProgressLine } from '../output/progress.ts';
import { shownPath } from '../output/shown-path.ts';
import { openStack, type SessionTarget } from '../session/session-target.ts';
import { requireUsableCode } from '../session/usable-code.ts';
import { type CheckedNodes, prepareNodes, putBack, solutionNodes } from './checked-nodes.ts';
import { type Checklist, startChecklist } from './checklist.ts';
import type { Plan } from './plan.ts';
import { present, type Verified } from './present.ts';

/** The threads that judge code in virtual time. They can be reused for many runs. */
export interface Threads {
  workers: Workers;
  reference: Reference;
}

export interface OnceOptions {
  /** Undefined to use only live nodes. */
  threads: Threads | undefined;
  /** Called before a live act that can wait. If it returns false, the run ends without it. */
  beforeLive?: () => Promise<boolean>;
  /** Called with the live nodes. It can decide what happens to them afterward. */
  onNodes?: (nodes: CheckedNodes) => void;
}

/** A `dsc verify` that's under way. */
interface Verifying {
  plan: Plan;
  context: Context;
  checklist: Checklist;
}

/** A run in virtual time. */
interface VirtualRun {
  verdict: Verdict;
  result: VerifyResult;
  events: VerifyEvent[];
  /** The first check that failed, with its recording. */
  failed: JobResult | undefined;
}

/** The live act, and the result of the act before it, if there was one. */
interface SecondAct extends LiveAct {
  virtual: VerifyResult | undefined;
}

/**
 * Judges the code in virtual time, and then on live nodes if `decideLiveAct` says so. Prints and saves the
 * result.
 */
export async function verifyOnce(
  plan: Plan,
  context: Context,
  { threads, beforeLive = async () => true, onNodes }: OnceOptions,
): Promise<VerifyResult> {
  const { target, solution } = plan;
  if (!solution) await requireUsableCode(target);
  if (target.liveLanguage === 'other' && isEmptyProgram(target.workspace, target.lesson.system)) {
    throw new UserError("dsc doesn't know how to start your program yet.", {
      code: 'no-code',
      fix: `Add your code, and change the three numbered lines in ${shownPath(context.cwd, join(target.code.typescript, 'Dockerfile'))}`,
      exitCode: ExitCode.usage,
    });
  }
  const verifying = { plan, context, checklist: await startChecklist(plan, context) };
  try {
    if (solution) await writeSolution(join(target.home, 'code'), target.lesson.number);
    const virtual = await inVirtualTime(threads, verifying);
    const live = decideLiveAct(plan, virtual?.result);
    if (!live || (live.canWait && !(await beforeLive())))
      return await endWith(conclude(plan, virtual!.result, undefined), virtual!, verifying);
    const nodes = await startNodes(verifying);
    if (nodes instanceof NodeDidNotStart)
      return await endUnbuilt(nodes, { ...live, virtual: virtual?.result }, verifying);
    onNodes?.(nodes);
    return await nodes.stack.undisturbed('verify', () =>
      onLiveNodes({ ...live, virtual: virtual?.result }, nodes, verifying),
    );
  } finally {
    verifying.checklist.end();
    if (solution) await removeFolder(target.home);
  }
}

/** @returns the first run that doesn't pass, or else that of the first seed; undefined if this act is left out */
async function inVirtualTime(
  threads: Threads | undefined,
  verifying: Verifying,
): Promise<VirtualRun | undefined> {
  const { plan, checklist } = verifying;
  const { target, seed: first, seeds: count } = plan;
  if (!plan.solution) await completeWorkspace(target.workspace, target.lesson);
  if (!threads) {
    // If there's nothing to simulate, then nothing is left out.
    const result = await unlessSimulated(
      { ...plan, ...target, ...forBothActs(verifying), onEvent() {} },
      LOCAL,
    );
    return result && { verdict: result.verdict, result, events: [], failed: undefined };
  }
  const { worst } = await trySeeds({ first, count }, async (seed) => {
    if (seed === first) return judgeSeed(seed, threads, verifying, checklist.show);
    // Later seeds show only what's wrong.
    checklist.step(`seed ${seed - first + 1} of ${count}`);
    const run = await judgeSeed(seed, threads, verifying, () => {});
    for (const result of run.result.results) {
      if (result.verdict !== 'pass') checklist.show({ type: 'check-finished', result });
    }
    return run;
  });
  if (target.fromScratch && plan.whole && worst.verdict === 'pass') {
    checklist.step('comparing with our solution');
    const { signal } = verifying.context;
    const comparison = await compare(
      (job) => threads.workers.judge(job, signal),
      (job) => unlessAborted(threads.reference.judge(job, target), signal),
    );
    if (comparison) worst.result.comparison = comparison;
  }
  return worst;
}

async function judgeSeed(
  seed: number,
  threads: Threads,
  verifying: Verifying,
  show: Checklist['show'],
): Promise<VirtualRun> {
  const { target, functions, checks } = verifying.plan;
  const events: VerifyEvent[] = [];
  let failed: JobResult | undefined;
  const result = await verifySimulated({
    ...forBothActs(verifying),
    ...threads,
    composeFile: target.composeFile,
    functions,
    checks,
    seed,
    onEvent(event) {
      events.push(event);
      show(event);
    },
    onRecording(recorded) {
      failed = recorded;
    },
  });
  return { verdict: result.verdict, result, events, failed };
}

/** Presents a compiler's error. */
async function endUnbuilt(error: NodeDidNotStart, { checks, virtual }: SecondAct, verifying: Verifying) {
  const { plan, checklist } = verifying;
  const events: VerifyEvent[] = [];
  const onEvent = (event: VerifyEvent) => void events.push(event);
  const live = await notBuilt(error, { ...forBothActs(verifying), checks, seed: plan.seed, onEvent });
  for (const event of events) checklist.show(event);
  return endWith(conclude(plan, virtual, live), { events, failed: undefined }, verifying);
}

/** Presents a result that needed no nodes. The learner's aren't touched. */
async function endWith(
  result: VerifyResult,
  ran: Pick<VirtualRun, 'events' | 'failed'>,
  { plan, context }: Verifying,
): Promise<VerifyResult> {
  const events = ran.events.map((event) => (event.type === 'finished' ? { ...event, result } : event));
  const nodesRun = !plan.solution && (await unlessDockerFails(openStack(plan.target.home))) !== undefined;
  const run =
    plan.solution || events.length === 0 ? undefined : await recordVirtual({ ...ran, events }, plan.target);
  await present({ result, run, nodesRun, healed: [] }, plan, context);
  return result;
}

/**
 * Records a run, so that it can be replayed, and so that the panel shows its verdict.
 * @returns its id for `dsc replay`; undefined if the recording fails, which doesn't change the verdict
 */
export async function recordVirtual(
  { events, failed }: Pick<VirtualRun, 'events' | 'failed'>,
  target: SessionTarget,
): Promise<string | undefined> {
  const services = await serviceNames(composeFile(packagePath(), target.lesson));
  const recording = failed?.recording ?? { messages: [], output: {}, states: [] };
  const happened = eventsOf({ ...target, services, events: failed?.events ?? [], recording });
  return keepRun(target.workspace, happened, events).catch(() => undefined);
}

/**
 * Prepares the nodes to check. Prints which lines of the learner's Compose file the checks ignore.
 * @returns the error if the code doesn't build
 */
async function startNodes({ plan, context }: Verifying): Promise<CheckedNodes | NodeDidNotStart> {
  const { target, runtime } = plan;
  const progress = await ProgressLine.create(context, plan.json);
  try {
    if (plan.solution) return await solutionNodes(target, runtime, progress, context.signal);
    const { nodes, ignored } = await prepareNodes(target, runtime, progress, context.signal);
    progress.stop();
    for (const line of ignored) context.stderr.write(`${context.paintError.yellow(describeIgnored(line))}\n`);
    return nodes;
  } catch (error) {
    if (error instanceof NodeDidNotStart) return error;
    throw error;
  } finally {
    progress.stop();
  }
}

/** Verifies live nodes, presents the result, and leaves the machine as it was. */
async function onLiveNodes(
  live: SecondAct,
  nodes: CheckedNodes,
  verifying: Verifying,
): Promise<VerifyResult> {
  const { plan, context, checklist } = verifying;
  const isRestarted = nodes.afterward === 'restart';
  let result: VerifyResult | undefined;
  try {
    const healed = [...new Set((await nodes.stack.faults.ledger()).map(({ what }) => what))];
    const recorded = await judgeAndRecord(live, nodes.stack, verifying);
    result = recorded.result;
    await present({ result, run: recorded.run, nodesRun: isRestarted, healed }, plan, context);
    return result;
  } finally {
    // After Ctrl-C, it still shows the current check.
    checklist.end();
    const progress = await ProgressLine.create(context, !context.isTTY);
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

/** @returns the result that counts, which includes the act in virtual time. The recording ends with it, too. */
async function judgeAndRecord(
  { checks, virtual }: SecondAct,
  stack: Stack,
  verifying: Verifying,
): Promise<Pick<Verified, 'result' | 'run'>> {
  const { target, solution, seed } = verifying.plan;
  const { lesson, workspace } = target;
  const languages = nodeLanguages(target);
  // A full disk prevents the recording, but not the verdict.
  const recorder = solution
    ? undefined
    : await RunRecorder.begin(workspace, { stack, lesson, languages }).catch(() => undefined);
  const withVirtual = (live: VerifyResult) => conclude(verifying.plan, virtual, live);
  const onEvent = (event: VerifyEvent) => {
    recorder?.take(event.type === 'finished' ? { ...event, result: withVirtual(event.result) } : event);
    verifying.checklist.show(event);
  };
  try {
    const result = await verifyLive({ ...forBothActs(verifying), checks, seed, stack, onEvent });
    return { result: withVirtual(result), run: recorder?.id };
  } finally {
    await recorder?.end();
  }
}

function forBothActs({ plan, context }: Verifying): Omit<RunOptions, 'checks' | 'seed' | 'onEvent'> {
  const { lesson, languages, liveLanguage, fromScratch, code } = plan.target;
  return { lesson, languages, liveLanguage, fromScratch, code, all: plan.all, signal: context.signal };
}
