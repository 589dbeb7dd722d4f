import type { StartFailure } from '../stack/startup/start-failure.ts';
import type { Broken, Hints, Stage } from './check.ts';
import type { Timeline } from './report/timeline.ts';

/**
 * `fail`: a promise was broken, and the evidence is shown. `inconclusive`: the situation that the check needs
 * never arose. `environment`: the problem is the machine or its engine, never the learner's code.
 */
export type Verdict = 'pass' | 'fail' | 'inconclusive' | 'environment';

/** Thrown inside a check when the nodes broke the promise. */
export class PromiseBroken extends Error {
  readonly how: Broken;

  constructor(how: Broken) {
    super(`expected ${how.expected}; seen ${how.seen}`);
    this.name = 'PromiseBroken';
    this.how = how;
  }
}

/** The awaited event didn't happen in time. The cause can be the nodes or a busy machine. */
export class TooLate extends PromiseBroken {}

/** Thrown inside a check if the situation it needs never arose. */
export class Inconclusive extends Error {
  readonly next: string;

  constructor(why: string, next: string) {
    super(why);
    this.name = 'Inconclusive';
    this.next = next;
  }
}

/** Tells anything that's still waiting that the check is over. */
export class CheckEnded extends Error {
  constructor() {
    super('the check has ended');
    this.name = 'CheckEnded';
  }
}

export interface Failure
  extends Required<Pick<Broken, 'expected' | 'seen' | 'evidence'>>,
    Pick<Broken, 'damage'> {
  /** Help that fits this cause better than the check's own hints. */
  hints?: Hints;
  /**
   * The check's settings: `LEASE_MS=300 MAX_RETRIES=3`. They explain, for example, why an election takes 150 ms although
   * the Compose file says a second.
   */
  settings?: string;
  timeline: Timeline;
  /** The last lines the nodes printed during the check, with the node's name in front. */
  output: string[];
  /**
   * Set if nodes didn't start. Then there's nothing else to show: the timeline is empty, and the hint doesn't
   * help.
   */
  notStarted?: readonly StartFailure[];
  /** Set if it looks as if this isn't built yet, so that there's no story to tell: a 404, or nothing that listens. */
  isMissing?: true;
  /** Where the mistake is, if dsc can tell: an absolute path, and usually a line. */
  place?: string;
  /** If a single function failed, what it was called with and what it did. `evidence` has the same as text. */
  account?: Account;
  /** One sentence that says how dsc found that place, unless it's the function that was called. */
  blame?: string;
  /** If a single function failed, the id of the one to correct. That can be another one, which it relies on. */
  culprit?: string;
  /** Where the book explains the culprit, if that's another function. */
  chapter?: string;
  /** The ids of the exercises whose stubs were called, if that's the cause. */
  unwritten?: string[];
}

export interface Account {
  /** The values that decide, most important first. */
  facts: Fact[];
  /** Empty if there's nothing to tell but the call. */
  story: StoryEvent[];
}

export interface Fact {
  label: string;
  text: string;
}

export interface StoryEvent {
  /** Ms since the scenario began. */
  at: number;
  text: string;
  /** How the text goes on, with what came of it: ` returns 3`. It matters more than the end of the text. */
  result: string;
  /** Where there's no room for all events, those with the lowest ranks are shown. Rank 0 always is. */
  rank: number;
  /** Set if the violation shows here. */
  isMarked?: boolean;
  /** How many events right before this one are left out. */
  skipped?: number;
}

export interface CheckResult {
  id: string;
  promise: string;
  chapter: string;
  verdict: Verdict;
  ms: number;
  /** More than 1 if the first attempt had no verdict. */
  attempts: number;
  /** What a passing run showed. */
  facts: string[];
  failure?: Failure;
  /** For `inconclusive` and `environment`: why, and what to do. `code` is the error's code. */
  problem?: { why: string; next: string; code?: string };
  /** Those of the failure, if it has any, or else those of the check. */
  hints: Hints;
  /** Set if the run ran into a function that isn't written yet. Then `fail` isn't shown as a failure. */
  toWrite?: ToWrite;
  /** Set for those who build from scratch. */
  stage?: Stage;
}

/** A function that the learner still has to write. */
export interface ToWrite {
  name: string;
  /** That of its exercise. */
  title: string;
  /** An absolute path and a line. */
  place: string;
  /** Where the book asks for it: `fundamentals/02-message-passing.md#write-receive`. */
  chapter: string;
  /** Its exercise's position among those of its system, from 0. */
  order: number;
}

/**
 * The nudge to show beside a failure. If dsc knows the place, there's only one that was chosen for this mistake,
 * because a general hint could lead away from the cause.
 */
export function nudgeOf({ failure, hints }: Pick<CheckResult, 'failure' | 'hints'>): string | undefined {
  return (failure?.account || failure?.blame) && !failure.hints ? undefined : hints[0];
}

/** Part of a run, either in virtual time or on live nodes. */
export interface Act {
  runtime: string;
  /** How many promises were judged. */
  checks: number;
  ms: number;
}

/** Each promise that was asked for appears exactly once, in `results` or in `notJudged`. */
export interface VerifyResult {
  session: number;
  title: string;
  runtime: string;
  languages: string[];
  seed: number;
  /** About what was asked for, which can be less than the session. */
  verdict: Verdict;
  /** Whether the session is passed: both acts ran, and every promise was kept that can be judged for this program here. */
  passed: boolean;
  ms: number;
  /** The factor by which waiting was extended because this machine is busy or slow; 1 on an idle one. */
  patience: number;
  results: CheckResult[];
  acts: Act[];
  /** Promises that count as neither kept nor broken. */
  notJudged: NotJudged[];
  /** The ids of promises that were kept in virtual time, but also need live nodes, which didn't run. */
  needLive: string[];
  /** Why the code can't be simulated, if it can't. */
  notSimulated?: string | undefined;
  /** Set if a program that's built from scratch has kept all promises in virtual time. */
  comparison?: Comparison;
}

/** A program's figures, and those of our solution with the same seeds. */
export interface Comparison {
  yours: Figures;
  ours: Figures;
}

export interface Figures {
  /** What the messages are counted for: `write`, or `second`. */
  per: string;
  /** Requests between nodes, and frames to clients. Responses don't count. */
  messages: number;
  /** From a crash to the first request that's served after it, virtual ms. */
  outageMs: number;
}

export interface NotJudged {
  id: string;
  promise: string;
  /**
   * `not-reached`: the run ended earlier. `left-out`: the learner chose an act that can't judge it. `code`:
   * something in the learner's code prevents it. `platform`: this operating system can't do it.
   * `not-live`: live nodes can't show it, and the program doesn't have to be simulated.
   */
  reason: 'not-reached' | 'left-out' | 'code' | 'platform' | 'not-live';
  /** One or two sentences. */
  why: string;
  /** What the learner can do about it, if the reason is `code`. */
  next?: string;
}

/** The verdict of a whole run: `fail` outweighs everything, and `environment` outweighs `inconclusive`. */
export function overall(results: readonly { verdict: Verdict }[]): Verdict {
  const order: Verdict[] = ['fail', 'environment', 'inconclusive', 'pass'];
  return order.find((verdict) => results.some((result) => result.verdict === verdict)) ?? 'inconclusive';
}

/** Like `overall`, but it isn't a pass if a promise that could have been judged wasn't. */
export function verdictOf({ results, notJudged }: Pick<VerifyResult, 'results' | 'notJudged'>): Verdict {
  const verdict = overall(results);
  const isOpen = notJudged.some(({ reason }) => reason === 'code' || reason === 'not-reached');
  return verdict === 'pass' && isOpen ? 'inconclusive' : verdict;
}

/** How a result is shown: code that isn't written yet hasn't failed. */
export type Standing = Verdict | 'unwritten';

export function standingOf({ verdict, toWrite }: Pick<CheckResult, 'verdict' | 'toWrite'>): Standing {
  return toWrite ? 'unwritten' : verdict;
}

/** Whether it's a stage that isn't built yet. It fails, but it's shown as the next step. */
export function isNextStep({ stage, failure }: Pick<CheckResult, 'stage' | 'failure'>): boolean {
  return stage !== undefined && failure?.isMissing === true;
}

/** The result to explain: a broken promise, or else the next function to write, or else one without a verdict. */
export function firstToExplain<Result extends Pick<CheckResult, 'verdict' | 'toWrite'>>(
  results: readonly Result[],
): Result | undefined {
  const unwritten = results.filter(({ toWrite }) => toWrite);
  return (
    results.find((result) => standingOf(result) === 'fail') ??
    unwritten.sort((one, other) => one.toWrite!.order - other.toWrite!.order)[0] ??
    results.find(({ verdict }) => verdict !== 'pass')
  );
}

/** What a run has kept: `all 22 promises kept`, `6 of 22 promises kept, and 16 not judged`. */
export function keptWords({ results, notJudged, needLive }: VerifyResult): string {
  const kept = results.filter(({ verdict }) => verdict === 'pass').length;
  const all = results.length + notJudged.length;
  const where = needLive.length > 0 ? ' in virtual time' : '';
  const rest = notJudged.length > 0 ? `, and ${notJudged.length} not judged` : '';
  if (kept < all) return `${kept} of ${all} promises kept${where}${rest}`;
  if (all === 1) return `the promise was kept${where}`;
  return where ? `${all} promises kept${where}` : `all ${all} promises kept`;
}
