import { inLanguage } from '../course/derive/stub.ts';
import type { Language, NodeCode } from '../course/lessons/languages.ts';
import { courseLanguages } from '../course/lessons/languages.ts';
import type { Lesson } from '../course/lessons/lesson.ts';
import type { Track } from '../course/workspace/track.ts';
import { shortened } from '../machine/shortened.ts';
import type { BareStack } from '../stack/bare-stack.ts';
import type { ProxyMessage } from '../stack/proxy/protocol.ts';
import { isLoadFailure } from '../stack/startup/start-failure.ts';
import type { NoteEvent } from '../systems/events.ts';
import type { Check, CheckInfo, Invariant, Simulation, Stage } from './check.ts';
import type { TimeoutScale } from './context/timeout-scale.ts';
import type { BrokenProperty, Inconclusive, Outcome, ToBuild, ToWrite } from './outcome.ts';
import { blameOf, causeOf, hasRunAway, NOT_REACHED, withoutEvidence } from './outcome.ts';
import { findEmptyMethod } from './report/empty-method.ts';
import { helpWith } from './report/help.ts';
import { locateError, locateStub } from './report/locate-error.ts';
import { findToWrite, type ReachedStubs } from './report/to-write.ts';
import type { TracedError } from './report/traced-error.ts';
import { DOES_NOT_LOAD } from './report/wording.ts';
import { type CheckResult, overallVerdict, type Prints, type VerifyResult } from './result.ts';

export type VerifyEvent =
  /** A phase begins. */
  | {
      type: 'started';
      session: number;
      runtime: string;
      seed: number;
      checks: { id: string; property: string }[];
    }
  | { type: 'check-started'; id: string; property: string }
  /** The nodes that the current check needs are responding, and all others are stopped. */
  | { type: 'nodes-ready'; services: readonly string[] }
  | { type: 'check-finished'; result: CheckResult }
  | { type: 'warning'; text: string }
  /** A fault or note from a check, as it happens. */
  | NoteEvent
  /** Work between checks, in a few lowercase words. */
  | { type: 'step'; text: string }
  | { type: 'phase-finished'; result: VerifyResult }
  /** The last event, with the result of both phases together. */
  | { type: 'finished'; result: VerifyResult };

/** The options for a run of checks, on simulated or live nodes. */
export interface RunOptions extends NodeCode {
  lesson: Lesson;
  checks: readonly Check[];
  track: Track;
  seed: number;
  /** Continue after the first check that doesn't pass. */
  all: boolean;
  /** What `all` does once the code has run away. Each further check could take seconds. Default: it stops. */
  afterRunaway?: 'stop' | 'continue';
  /** For live nodes: whether the same code has passed these checks in virtual time. */
  hasPassedInVirtualTime?: boolean;
  onEvent: (event: VerifyEvent) => void;
  signal: AbortSignal;
}

/** A run on the nodes of a stack. */
export interface Run
  extends Pick<RunOptions, 'lesson' | 'seed' | 'onEvent' | 'signal' | 'hasPassedInVirtualTime'> {
  stack: BareStack;
  timeoutScale: TimeoutScale;
  /** Whether the check reuses the nodes and the data of the previous check. */
  keepsNodes?: boolean;
  /** Set only in virtual time. */
  simulation?: Simulation;
  /** Called after each attempt, with what the check's own clients sent and got. */
  onRequests?: (requests: ProxyMessage[]) => void;
}

/** One run of a check or a function. `judgeInOrder` decides whether its failure only means that code is missing. */
export interface Attempt extends ReachedStubs {
  outcome: Exclude<Outcome, ToWrite | ToBuild>;
  /** What a stage reports differently about a broken property. A worker doesn't know the track, so it's always set. */
  asStage?: Partial<BrokenProperty>;
  /** An error that a node printed, and that probably explains the failure. */
  error?: TracedError | undefined;
  /** The first error that a stub caused. */
  stub?: TracedError | undefined;
  prints?: Prints | undefined;
  /** Whether the nodes don't seem to implement the request at all. */
  looksMissing?: boolean;
  /** Set if the nodes ran, and dsc interfered with neither them nor their messages. */
  isWithoutFaults?: boolean;
}

export type Judgment = Attempt & Partial<Pick<CheckResult, 'ms' | 'attempts'>>;

/** What differs between virtual time and live nodes. */
export interface Judge<Judged extends CheckInfo> {
  runtime: string;
  /** Only live nodes have one. */
  timeoutScale?: TimeoutScale;
  /** Whether a check has to wait for a later run, given this run's results so far. */
  waits?(check: Judged, earlier: readonly CheckResult[]): boolean;
  /** @param earlier the run's results so far */
  judge(check: Judged, earlier: readonly CheckResult[]): Promise<Judgment>;
}

/**
 * Judges the checks in order, and reports each result as soon as it's known.
 * @throws the signal's reason if it aborts
 */
export async function judgeInOrder<Judged extends CheckInfo>(
  checks: readonly Judged[],
  { runtime, timeoutScale, waits, judge }: Judge<Judged>,
  options: RunOptions,
): Promise<VerifyResult> {
  const { lesson, languages, seed, onEvent, signal } = options;
  const began = performance.now();
  const names = checks.map(({ id, property }) => ({ id, property }));
  onEvent({ type: 'started', session: lesson.number, runtime, seed, checks: names });
  const results: CheckResult[] = [];
  let isOver = false;
  /** A stub that passed stages have reached. That's natural while a function grows, but not once all stages pass. */
  let leftover: Outcome | undefined;
  for (const each of checks) {
    if (isOver || waits?.(each, results)) {
      results.push(resultOf(each, NOT_REACHED, languages));
      continue;
    }
    signal.throwIfAborted();
    onEvent({ type: 'check-started', id: each.id, property: each.property });
    const { ms = 0, attempts = 1, ...attempt } = await judge(each, results);
    let outcome = await classify(attempt, each, options);
    if (outcome.kind === 'passed' && each.stage) {
      leftover ??= attempt.stub && (await asLeftover(attempt.stub, options));
      if (leftover && each === checks.at(-1) && checks.length > 1) outcome = leftover;
    }
    const result = { ...resultOf(each, outcome, languages), ms, attempts, prints: attempt.prints };
    results.push(result);
    onEvent({ type: 'check-finished', result });
    isOver = endsRun(result, options);
  }
  const ms = performance.now() - began;
  const judged = results.filter(({ outcome }) => outcome.kind !== 'not-judged');
  const result: VerifyResult = {
    session: lesson.number,
    title: lesson.title,
    runtime,
    languages: [...languages],
    seed,
    verdict: overallVerdict(results),
    passed: false,
    ms,
    timeoutScale: timeoutScale?.factor ?? 1,
    results,
    phases: [{ runtime, checks: judged.length, ms }],
    needLive: [],
  };
  onEvent({ type: 'phase-finished', result });
  return result;
}

/** Gives a check its outcome, along with the title, the hints, and the chapter that fit it. */
export function resultOf(check: CheckInfo, outcome: Outcome, languages: NodeCode['languages']): CheckResult {
  const { id, property, stage } = check;
  const cause = causeOf(outcome);
  const invariant = invariantOf(outcome);
  const hints = helpWith(check, 'hints' in cause ? cause : undefined, courseLanguages(languages));
  const chapter = outcome.kind === 'to-write' ? outcome.chapter : blameOf(outcome)?.culprit?.chapter;
  return {
    id,
    property: invariant?.property ?? property,
    chapter: chapter ?? invariant?.chapter ?? check.chapter,
    hints: invariant ? [invariant.hint, ''] : hints,
    ...(stage && { stage: withNoteIn(courseLanguages(languages), stage) }),
    outcome: shortened(outcome),
    ms: 0,
    attempts: 0,
  };
}

/** What has gone wrong, if that's more basic than the check's own property. */
function invariantOf(outcome: Outcome): Invariant | undefined {
  if (outcome.kind === 'broken') return outcome.invariant;
  return outcome.kind === 'not-started' && outcome.nodes.every(isLoadFailure) ? DOES_NOT_LOAD : undefined;
}

function withNoteIn([language = 'typescript']: readonly Language[], stage: Stage): Stage {
  return stage.note ? { ...stage, note: inLanguage(stage.note, language) } : stage;
}

/** Turns a failure into `to-build` or `to-write` if its cause is a stub, and locates its error. */
async function classify(attempt: Attempt, { id, stage }: CheckInfo, options: RunOptions): Promise<Outcome> {
  const { outcome, asStage, looksMissing } = attempt;
  if (stage && looksMissing && (outcome.kind === 'broken' || outcome.kind === 'not-started')) {
    return { kind: 'to-build', cause: outcome };
  }
  const toWrite = options.track.hasExercises ? await findToWrite(attempt, options, id) : undefined;
  if (toWrite) return toWrite;
  if (outcome.kind === 'inconclusive') return withError(outcome, attempt.error ?? attempt.stub, options);
  if (outcome.kind !== 'broken') return outcome;
  // Without a stage to build, a stub's error is one like any other.
  const traced = attempt.error ?? (stage ? undefined : attempt.stub);
  const error = traced && (await locateError(traced, options));
  // In an incident, an error from code that the learner hasn't touched could give the bug away.
  if (!stage) return error?.place ? { ...outcome, error } : outcome;
  const failure = { ...outcome, ...asStage, error };
  const stub = attempt.stub ? await locateStub(attempt.stub, options) : undefined;
  if (stub) return error?.place ? failure : { kind: 'to-build', cause: failure, stub };
  // An empty method is only a guess, so it mustn't hide what's known.
  const empty = failure.invariant || error ? undefined : await findEmptyMethod(id, options);
  return empty ? { kind: 'to-build', cause: failure, stub: empty } : failure;
}

/** Running a check again won't help while a node's own code throws. */
async function withError(
  outcome: Inconclusive,
  traced: TracedError | undefined,
  options: RunOptions,
): Promise<Inconclusive> {
  const error = traced && (await locateError(traced, options));
  // In an incident, an error from code that the learner hasn't touched could give the bug away.
  if (!error || (!error.place && options.track.kind === 'on-call')) return outcome;
  if (outcome.cause === 'machine') return { ...outcome, error };
  return { ...outcome, error, next: `Fix that error first, because it might be the cause. ${outcome.next}` };
}

/** The failure of a program that passes, but still reaches the `throw` in a function that's begun. */
async function asLeftover(traced: TracedError, options: RunOptions): Promise<Outcome | undefined> {
  const { advice } = await locateStub(traced, options);
  if (!advice) return undefined;
  const invariant = {
    property: 'A finished program never reaches "not implemented"',
    hint: advice,
  };
  const failure = withoutEvidence('no errors from the skeleton', 'one in an earlier stage');
  return { ...failure, invariant, error: await locateError(traced, options) };
}

function endsRun({ id, outcome }: CheckResult, { checks, all, afterRunaway }: RunOptions): boolean {
  const position = checks.findIndex((check) => check.id === id);
  const cause = causeOf(outcome);
  switch (cause.kind) {
    case 'passed':
    case 'not-judged':
      return false;
    case 'to-write':
      // Learners can write their functions in any order, so the other functions are still judged.
      return !all && position >= 0;
    case 'not-started':
      // If the nodes started for the first check, only this check's services or settings might be affected.
      return !all || position <= 0;
    case 'inconclusive':
      return !all || cause.cause === 'machine';
    case 'wrong-function':
    case 'broken':
      return !all || (hasRunAway(cause) && afterRunaway !== 'continue');
  }
}
