import type { StartFailure } from '../stack/startup/start-failure.ts';
import type { Broken, Hints } from './check.ts';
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

export interface Failure extends Required<Pick<Broken, 'expected' | 'seen' | 'evidence'>> {
  /** Help that fits this cause better than the check's own hints. */
  hints?: Hints;
  timeline: Timeline;
  /** The last lines the nodes printed during the check, with the node's name in front. */
  output: string[];
  /**
   * Set if nodes didn't start. Then there's nothing else to show: the timeline is empty, and the hint doesn't
   * help.
   */
  notStarted?: readonly StartFailure[];
  /** If a single function failed, where it begins: an absolute path and a line. */
  place?: string;
  /** The exercise that isn't written yet, if that's the cause. */
  unwritten?: { exercise: string; title: string; file: string };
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
}

/**
 * The nudge to show beside a failure. A function has one only if it was chosen for this mistake, because its general
 * hint could lead away from the cause.
 */
export function nudgeOf({ failure, hints }: Pick<CheckResult, 'failure' | 'hints'>): string | undefined {
  return failure?.place && !failure.hints ? undefined : hints[0];
}

/** Part of a run, either in virtual time or on live nodes. */
export interface Act {
  runtime: string;
  /** How many promises were judged. */
  checks: number;
  ms: number;
}

export interface VerifyResult {
  session: number;
  title: string;
  runtime: string;
  languages: string[];
  seed: number;
  verdict: Verdict;
  ms: number;
  /** The factor by which waiting was extended because this machine is busy or slow; 1 on an idle one. */
  patience: number;
  results: CheckResult[];
  acts: Act[];
  /** Checks that didn't run because an earlier one didn't pass. */
  notRun: { id: string; promise: string }[];
  /** Promises that this run couldn't judge. They count as neither kept nor broken. */
  notJudged: NotJudged[];
}

export interface NotJudged {
  id: string;
  promise: string;
  /** One or two sentences. */
  why: string;
}

/** The verdict of a whole run: `fail` outweighs everything, and `environment` outweighs `inconclusive`. */
export function overall(results: readonly { verdict: Verdict }[]): Verdict {
  const order: Verdict[] = ['fail', 'environment', 'inconclusive', 'pass'];
  return order.find((verdict) => results.some((result) => result.verdict === verdict)) ?? 'inconclusive';
}
