/** What a page asks of the judge, and what it gets back. All of it is plain data. */
import type { Language } from '../../course/lessons/languages.ts';
import type { ClusterEvent } from '../../observe/model/events.ts';
import type { CheckResult, VerifyResult } from '../../verify/result.ts';
import type { VerifyEvent } from '../../verify/run.ts';
import type { NoImpact } from '../../verify/virtual/impact.ts';

/** Where the reader's code seems to be. Places in verdicts begin with it: `/course/python/messaging/retry.py:12`. */
export const COURSE = '/course';

/** A reader's code for one session. */
export interface ReadersCode {
  session: number;
  language: Language;
  /** The text of every file, including the provided ones, by its path: `messaging/retry.ts`. */
  files: Record<string, string>;
  /** The file that a figure's nodes start, if it isn't `main.ts`. */
  main?: string;
  /** The names of the functions that are ours, because the reader hasn't begun them. */
  referenceFunctions?: string[];
}

export type Progress =
  | VerifyEvent
  /** Python is being downloaded, or started if `share` is 1. */
  | { type: 'loading'; share: number }
  /** The search for impact has begun another run. */
  | { type: 'searching'; run: number; of: number }
  /** The search has found its first broken promise, and goes on. */
  | { type: 'broken'; sentence: string };

export interface Verified {
  /** The same as that of `dsc verify --simulated`. */
  result: VerifyResult;
  /** The run of the first check that failed, for a replay. */
  run?: ClusterEvent[];
}

/** What a function's bug does to a cluster. */
export interface FoundImpact {
  /** Without a capital or a period: `node1 and node3 both lead in term 4`. */
  sentence: string;
  check: CheckResult;
  run: ClusterEvent[];
}

/** Each request, with its result. */
export interface Requests {
  /** Loads what it takes to judge this code, such as Python. */
  warmUp(code: ReadersCode): undefined;
  /**
   * @param request.first the function to judge before the others, in either language's spelling
   * @param request.only whether to judge nothing else
   */
  verify(request: ReadersCode & { seed: number; first?: string | undefined; only?: boolean }): Verified;
  /** @param request.name a failure's `culprit` */
  impact(request: ReadersCode & { seed: number; name: string }): FoundImpact | NoImpact;
}

export type ToJudge = { id: number; name: keyof Requests; request: unknown } | { id: number; name: 'cancel' };

export type FromJudge = { id: number } & (
  | { progress: Progress }
  | { result: unknown }
  | { error: string }
  | { canceled: true }
  /** Code is being judged, which has time limits of its own. */
  | { judging: true }
);
